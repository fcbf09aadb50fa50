"""API views for rollouts and for a service's update settings."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts.models import User
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access as catalog
from services.core.access import get_service
from services.rollouts import access, selectors
from services.rollouts.actions import steering
from services.rollouts.actions.update_choices import choose_updates
from services.rollouts.api.serializers import ChooseUpdatesIn, RolloutOut, StartRolloutIn, UpdatesOut
from services.rollouts.models import Offer, Rollout


class Rollouts(ApiView):
    """The rollouts of a provider's packages."""

    is_paged = True

    @extend_schema(operation_id="providers_rollouts", responses=page_of(RolloutOut))
    def get(self, request: ApiRequest, slug: str) -> Response:
        """Return a page of rollouts, newest first."""
        provider = catalog.get_provider(request.user, slug)
        tallies = selectors.tallies(Offer.objects.filter(rollout__package__provider=provider))
        reach = selectors.eligible_counts(provider, tallies)
        return self.page(selectors.rollouts(provider), RolloutOut, tallies=tallies, reach=reach)

    @extend_schema(operation_id="providers_start_rollout", request=StartRolloutIn, responses={201: RolloutOut})
    def post(self, request: ApiRequest, slug: str) -> Response:
        """Offer a version to a growing share of the services, listing it if it is not listed yet. Requires an owner."""
        provider = catalog.get_provider(request.user, slug, to="own")
        body = self.read(StartRolloutIn)
        name = body["package"].rpartition("/")[2]
        package = catalog.get_own_package(request.user, f"{provider.slug}/{name}", to="own")
        version = catalog.get_version(request.user, package, body["version"])
        watch = timedelta(minutes=body["watch_minutes"])
        rollout = steering.start(
            version, request.user, body["stages"], watch, body["max_failures"], body["broken_first"]
        )
        return self.show(RolloutOut, rollout, status=201)


class OneRollout(ApiView):
    """One rollout."""

    @extend_schema(operation_id="rollouts_show", responses=RolloutOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the rollout's progress, and why upgrades failed."""
        return self.show(RolloutOut, access.get_rollout(request.user, id))


def _action_view(verb: str, action: Callable[[Rollout, User], Rollout], description: str) -> type[ApiView]:
    """Return a view that lets an owner apply one action to a rollout."""

    class Steer(ApiView):
        __doc__ = description

        @extend_schema(operation_id=f"rollouts_{verb}", request=EmptyIn, responses=RolloutOut, description=description)
        def post(self, request: ApiRequest, id: UUID) -> Response:
            self.read(EmptyIn)
            return self.show(RolloutOut, action(access.get_rollout(request.user, id, to="own"), request.user))

    return Steer


Pause = _action_view(
    "pause", steering.pause, "Pause a rollout: the version is not offered until it continues. Owners only."
)
Continue = _action_view("continue", steering.continue_rollout, "Continue a paused rollout, with the same services.")
Stop = _action_view(
    "stop", steering.stop, "Stop a rollout: the version is no longer offered; waiting upgrades are cancelled."
)
OfferToEverybody = _action_view(
    "offer_to_everybody", steering.offer_to_everybody, "Skip to the last stage; failures still stop the rollout."
)


class ServiceUpdates(ApiView):
    """How a service gets its updates."""

    @extend_schema(operation_id="services_updates", responses=UpdatesOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return whether updates are installed automatically, and the outcome of the last update."""
        return self.show(UpdatesOut, selectors.updates(get_service(request.user, id)))

    @extend_schema(operation_id="services_choose_updates", request=ChooseUpdatesIn, responses=UpdatesOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Choose which updates are installed automatically, or that you are only notified of them."""
        service = get_service(request.user, id, to="change")
        choose_updates(service, request.user, **self.read(ChooseUpdatesIn))
        return self.show(UpdatesOut, selectors.updates(service))
