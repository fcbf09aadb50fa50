"""Monthly costs before they arise: of a package's plans, an install, running services, and a change to them."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from django.utils import timezone

from anywhere.clusters.models import Cluster
from catalog import references
from catalog.models import PackageKind, Version
from catalog.selectors import members_of
from services.core.models import Service
from services.metering import selectors
from services.metering.rules.bill import PriceList
from services.metering.rules.quotes import FREE_ON_PRACTICE, QuoteItem, quote

Requests = Mapping[str, float] | None
Estimate = dict[str, Any]


def of_plans(version: Version, without: Collection[str] = ()) -> list[Estimate]:
    """Return the estimate of each plan that has a price. A stack costs what its members do, but those `without`."""
    package, now = version.package, timezone.now()
    plans = version.plans or [{"name": ""}]
    parts = [(plan["name"], package.title, package.pk, plan["name"], plan.get("requests")) for plan in plans]
    if package.kind == PackageKind.STACK:
        members = [member for member in members_of(version) if member["name"] not in without]
        packages = references.charts([member["package"] for member in members], package.provider)
        parts = [
            (plan["plan"], member["title"], packages[member["package"]].pk, plan["of_package"], plan["requests"])
            for member in members
            for plan in member["plans"]
            if member["package"] in packages
        ]
    prices = selectors.price_list({part[2] for part in parts})
    items: dict[str, list[QuoteItem]] = {}
    for name, title, package_id, own_plan, requests in parts:
        items.setdefault(name, []).append(QuoteItem(title, prices.schedule(package_id, own_plan, now), requests))
    return [{"plan": name, **estimate} for name in items if (estimate := quote(items[name], now))]


def of_install(cluster: Cluster, parts: Sequence[tuple[Version, str, Requests]]) -> Estimate | None:
    """Return the estimate of new services, each given by version, plan and requests."""
    prices, now = selectors.price_list({version.package_id for version, _, _ in parts}), timezone.now()
    items = [
        QuoteItem(version.package.title, prices.schedule(version.package_id, plan, now), requests)
        for version, plan, requests in parts
    ]
    return _on_cluster(cluster, quote(items, now))


def of_services(services: Sequence[Service]) -> dict[str, Any]:
    """Return the estimate of services on one cluster as they run, and whether any plan of theirs has a price."""
    prices = selectors.price_list({service.package_id for service in services})
    if not prices:
        return {"has_prices": False, "price": None}
    estimate = quote([_running(service, prices) for service in services], timezone.now())
    return {"has_prices": True, "price": _on_cluster(services[0].cluster, estimate)}


def of_change(parts: Sequence[tuple[Service, str, Requests]], is_stack: bool) -> Estimate | None:
    """Return the estimate of services with new plans and requests; that of a stack includes its other members."""
    services = [service for service, _, _ in parts]
    stack = services[0].stack if is_stack else None
    others = [member for member in stack.services.filter(state="present") if member not in services] if stack else []
    prices = selectors.price_list({service.package_id for service in (*services, *others)})
    if not prices:
        return None
    unchanged = [_running(service, prices) for service in others]
    after = [_item(service, prices, plan, requests) for service, plan, requests in parts]
    before = [_running(service, prices) for service in services]
    return _on_cluster(services[0].cluster, quote(after + unchanged, timezone.now(), before + unchanged))


def _running(service: Service, prices: PriceList) -> QuoteItem:
    return _item(service, prices, service.plan, (service.objects_seen or {}).get("requested"))


def _item(service: Service, prices: PriceList, plan: str, requests: Requests) -> QuoteItem:
    return QuoteItem(service.name, prices.schedule(service.package_id, plan, selectors.installed_at(service)), requests)


def _on_cluster(cluster: Cluster, estimate: Estimate | None) -> Estimate | None:
    if estimate and cluster.is_practice:
        details = [f"On other clusters: {estimate['summary']}", *estimate["details"]]
        return {"monthly": [], "summary": FREE_ON_PRACTICE, "details": details}
    return estimate
