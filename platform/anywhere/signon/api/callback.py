"""The page to which a provider sends people back."""

from __future__ import annotations

from urllib.parse import urlencode

from django.http import HttpRequest, HttpResponseRedirect
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from anywhere.accounts import sessions
from anywhere.lib.errors import UserFault
from anywhere.signon import access, actions, identities, sign_in, stash
from anywhere.signon.oidc import RelyingParty


@require_GET
@never_cache
def finish(request: HttpRequest, org: str | None = None) -> HttpResponseRedirect:
    """Finish a sign-in, link or test, and go on; the sign-in page shows a further step or a failure."""
    next_path = "/"
    try:
        provider = access.get_provider(org)
        party = RelyingParty(request, provider)
        state = party.take_state()
        purpose, next_path = state["process"], state["next"]
        answer = party.finish(state)
        if purpose == "sign_in":
            is_done = sign_in.with_provider(request, provider, answer)
            return HttpResponseRedirect(next_path if is_done else f"/sign-in?{urlencode({'next': next_path})}")
        user = access.get_person(request, provider, purpose)
        if purpose == "test":
            actions.record_test(provider, answer)
        else:
            identities.link(provider, user, answer, is_manager=access.manages(user, provider))
            request.session.cycle_key()
            sessions.add_proofs(request, user, [provider.proof])
    except UserFault as error:
        if request.session.keys():  # a request without a session creates none
            stash.put(request, "failure", error.problem())
        return HttpResponseRedirect(f"/sign-in?{urlencode({'next': next_path, 'failed': 'true'})}")
    return HttpResponseRedirect(next_path)
