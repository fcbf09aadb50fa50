"""The sample project: a furnished practice cluster for the first ten minutes.

It is made of ordinary parts: a practice cluster, a project, a provider with one package, the set in `sample.yaml`, a
backup, a deployment, a provider's action and a look at the model's gate. It has no table. An organization has at most
one cluster and one project that are marked `is_sample`. Its two operations have the same subject, so one runs at a
time.
"""
