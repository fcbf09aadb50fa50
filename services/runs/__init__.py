"""The run history of jobs.

A job always has a CronJob, which is suspended while there is no schedule. A requested run is a Job made from its
template. Starting and stopping a run are operations with a subject of their own, since an install may be waiting for
that run.
"""
