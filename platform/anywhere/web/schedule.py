"""The beat schedule: which task is sent how often."""

from __future__ import annotations

import os

from anywhere.web.beat_interval import Every

__all__ = ["BEAT_SCHEDULE", "Every"]  # an earlier beat's pickled schedule refers to `Every` in this module

BEAT_SCHEDULE = {
    "sweep": {"task": "operations.sweep", "schedule": Every(float(os.environ.get("ANYWHERE_SWEEP_SECONDS", "5")))},
    "forget-old-questions": {"task": "operations.forget_old_questions", "schedule": Every(600.0)},
    "renew-credentials": {"task": "clusters.renew_due_credentials", "schedule": Every(60.0)},
    "refresh-inventories": {"task": "clusters.refresh_due_inventories", "schedule": Every(30.0)},
    "upgrade-agents": {"task": "clusters.upgrade_agents", "schedule": Every(60.0)},
    "expire-joins": {"task": "clusters.expire_joins", "schedule": Every(30.0)},
    "refresh-repositories": {"task": "catalog.refresh_due_repositories", "schedule": Every(60.0)},
    "fetch-icons": {"task": "catalog.fetch_due_icons", "schedule": Every(15.0)},
    "evaluate-alerts": {"task": "alerts.evaluate", "schedule": Every(10.0)},
    "evaluate-alert-rules": {"task": "services.evaluate_alert_rules", "schedule": Every(30.0)},
    "check-volumes": {"task": "services.check_volumes", "schedule": Every(60.0)},
    "repeat-open-alerts": {"task": "alerts.repeat_open_alerts", "schedule": Every(60.0)},
    "send-heartbeat": {"task": "alerts.send_heartbeat", "schedule": Every(60.0)},
    "finish-late": {"task": "services.finish_late", "schedule": Every(10.0)},
    "examine-releases": {"task": "services.examine_releases", "schedule": Every(30.0)},
    "refresh-bindings": {"task": "services.refresh_bindings", "schedule": Every(300.0)},
    "expire-uninstalled": {"task": "services.expire_uninstalled", "schedule": Every(300.0)},
    "close-lost-consoles": {"task": "services.close_lost_consoles", "schedule": Every(30.0)},
    "end-unused-forwards": {"task": "services.end_unused_forwards", "schedule": Every(60.0)},
    "record-usage": {"task": "metering.record", "schedule": Every(60.0)},
    "forget-old-usage": {"task": "metering.forget_old_usage", "schedule": Every(3600.0)},
    "forget-old-history": {"task": "services.forget_old_history", "schedule": Every(3600.0)},
    "catch-up-rollouts": {"task": "rollouts.catch_up", "schedule": Every(30.0)},
    "advance-rollouts": {"task": "rollouts.advance", "schedule": Every(5.0)},
    "sweep-policies": {"task": "policies.sweep", "schedule": Every(15.0)},
    "sweep-runs": {"task": "runs.sweep", "schedule": Every(15.0)},
    "sweep-model-gates": {"task": "promotions.sweep", "schedule": Every(5.0)},
    "add-and-wake-healing": {"task": "healing.add_and_wake", "schedule": Every(30.0)},
    "sweep-pushes": {"task": "builds.sweep", "schedule": Every(15.0)},
    "sweep-previews": {"task": "previews.sweep", "schedule": Every(5.0)},
    "delete-unused-uploads": {"task": "builds.delete_unused_uploads", "schedule": Every(600.0)},
    "sweep-backups": {"task": "backups.sweep", "schedule": Every(15.0)},
    "start-held-work": {"task": "projects.start_held_work", "schedule": Every(15.0)},
    "detach-copies": {"task": "projects.detach_copies", "schedule": Every(600.0)},
    "expire-approvals": {"task": "approvals.expire", "schedule": Every(60.0)},
    "reapply-share-limits": {"task": "sharing.reapply_limits", "schedule": Every(60.0)},
    "sweep-identities": {"task": "signon.sweep", "schedule": Every(15.0)},
    "sweep-imports": {"task": "imports.sweep", "schedule": Every(15.0)},
    "sweep-logins": {"task": "logins.sweep", "schedule": Every(30.0)},
    "sweep-standbys": {"task": "standbys.sweep", "schedule": Every(30.0)},
    "forget-old-actions": {"task": "policies.forget_old_actions", "schedule": Every(3600.0)},
    "forget-old-records": {"task": "accounts.forget_old_records", "schedule": Every(3600.0)},
}
