"""What a customer reads before a provider may manage a service. The browser and the command line show these lines."""

from __future__ import annotations


def consent(provider: str) -> list[str]:
    """Return what the grant allows, and what it does not."""
    return [
        f"{provider} gets this service's alerts, and sees its health, events, metrics and logs. "
        "Secrets are masked in logs; data that the server logs is not.",
        "It can restart, retry, roll back, update, back up, test a restore, rebuild a member and run safe procedures. "
        "It can resize the service only within limits that you set.",
        "The portal gives it no values, credentials, data, console or other service, and it cannot uninstall.",
        f"An update runs {provider}'s code on your cluster, beside your data. Agree only if you trust it with that.",
        "You see each action and its reason. Your maintenance window, approvals and quotas apply, "
        "and you can end this at any time.",
    ]
