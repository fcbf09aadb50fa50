"""The shapes of the API for the versions of a model."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.model_releases import selectors
from services.model_releases.models import ModelStage, ModelVersion


class PromoteModelIn(In):
    """A version."""

    version = serializers.IntegerField(min_value=1, max_value=2**31 - 1, help_text="Its number in the registry.")


class RejectModelIn(PromoteModelIn):
    """A version, and a comment for the audit trail."""

    comment = serializers.CharField(max_length=300, required=False, allow_blank=True)


class ApproveModelIn(RejectModelIn):
    """A version, and the content that was reviewed."""

    digest = serializers.CharField(max_length=64, allow_blank=True, help_text="As the list of versions shows it.")


class MetricCheckOut(Out):
    """A comparison of a metric with its threshold or with the live version."""

    is_passed = serializers.BooleanField()
    text = serializers.CharField()


class SignOffOut(Out):
    """One person's approval."""

    email = serializers.CharField(source="user.email")
    comment = serializers.CharField(allow_blank=True)
    created_at = serializers.DateTimeField()


class ModelVersionOut(Out):
    """A version of a registered model under the promotion rules."""

    id = serializers.UUIDField()
    model = serializers.CharField()
    number = serializers.IntegerField()
    stage = serializers.ChoiceField(ModelStage.choices)
    since = serializers.DateTimeField()
    reason = serializers.CharField(allow_blank=True)
    digest = serializers.CharField(allow_blank=True, help_text="Of its files; empty until they are copied.")
    metrics = serializers.DictField(child=serializers.FloatField())
    checks = MetricCheckOut(many=True)
    approvals = SignOffOut(many=True, source="approval.sign_offs", default=list, read_only=True)
    approvals_missing = serializers.SerializerMethodField()
    was_live = serializers.BooleanField()
    operation = serializers.UUIDField(source="operation_id", allow_null=True, help_text="That of its stage.")

    def get_approvals_missing(self, version: ModelVersion) -> int:
        """Return how many people must still approve it."""
        return selectors.approvals_missing(version)


class ModelTrafficOut(Out):
    """A running version and its percentage of the requests."""

    version = serializers.CharField()
    weight = serializers.IntegerField()


class RetrainingOut(Out):
    """A run that drift has started."""

    job_id = serializers.UUIDField()
    job = serializers.CharField()
    run = serializers.IntegerField()
    at = serializers.DateTimeField()
    reason = serializers.CharField()


class ModelVersionsOut(Out):
    """The promotion rules and model versions of a service."""

    is_offered = serializers.BooleanField(help_text="Whether its package serves models.")
    model = serializers.CharField(
        allow_blank=True, help_text="Its name in the registry; empty without promotion rules."
    )
    approvals_needed = serializers.IntegerField()
    problem = serializers.CharField(allow_blank=True, help_text="What keeps versions from arriving or advancing.")
    traffic = ModelTrafficOut(many=True)
    results = ModelVersionOut(many=True, help_text="The newest 50, and those in use.")
    retraining_job = serializers.CharField(allow_blank=True)
    retraining_note = serializers.CharField(allow_blank=True, help_text="What blocks a retraining.")
    retrainings = RetrainingOut(many=True)


class FeatureBinOut(Out):
    """The share of the values in one range, from 0 to 1."""

    range = serializers.CharField(allow_blank=True)
    training = serializers.FloatField()
    current = serializers.FloatField(allow_null=True, help_text="In the last window; null until one is full.")


class ModelFeatureOut(Out):
    """The distribution of an input or a prediction."""

    kind = serializers.CharField(help_text="input or prediction.")
    name = serializers.CharField()
    psi = serializers.FloatField(allow_null=True, help_text="The population stability index of the last window.")
    has_drifted = serializers.BooleanField()
    bins = FeatureBinOut(many=True)


class ModelDriftOut(Out):
    """The distributions of one version."""

    version = serializers.CharField(allow_blank=True)
    features = ModelFeatureOut(many=True)
    problem = serializers.CharField(allow_blank=True, help_text="Why there are none.")
