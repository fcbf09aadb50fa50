"""A preview for each pull request: a copy of an environment that runs the request's commit, and expires.

The webhook records what the git host says. `operations.take_step` compares that with the preview's environment and
takes the next step, so events may come twice or while an operation runs. Previews are made in the name of whoever
turned them on. The code of a fork or a bot runs only once a member has allowed that very commit.
"""
