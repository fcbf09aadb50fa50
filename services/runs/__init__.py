"""The run history of jobs, and of the scheduled commands of apps.

A job always has a CronJob, which is suspended while there is no schedule. A requested run is a Job made from its
template. Starting and stopping a run are operations with a subject of their own, since an install may be waiting for
that run.

An app has a CronJob for each command. Its runs share their numbers; all else holds for each command as for a job.
"""
