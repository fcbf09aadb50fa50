"""All settings, read from the environment; a missing or invalid value aborts startup."""

from __future__ import annotations

from pathlib import Path
from urllib.parse import urlsplit

from anywhere.lib import env, installation
from anywhere.web import connections

ROOT = installation.ROOT
HOME = installation.home_of().resolve()

DEBUG = False
SECRET_KEY = env.text("ANYWHERE_SECRET_KEY", "")
if not SECRET_KEY:
    raise env.BadEnvironment("ANYWHERE_SECRET_KEY is not set. `make run` and `anywhere up` make one.")
FIELD_KEYS = env.word_list("ANYWHERE_FIELD_KEYS")  # name:base64 key of 32 bytes, newest first
ALLOWED_HOSTS = env.word_list("ANYWHERE_ALLOWED_HOSTS", "127.0.0.1,localhost,[::1]")
PUBLIC_URL = connections.public_url(env.text("ANYWHERE_PUBLIC_URL", "http://127.0.0.1:8000"))
GATE_URL = env.text("ANYWHERE_GATE_URL", PUBLIC_URL).rstrip("/")  # where agents of clusters dial
PAGES_URL = env.text("ANYWHERE_PAGES_URL", "").rstrip("/")  # a service's page is served at LABEL.<this host>
TUNNEL_PROXY = env.text("ANYWHERE_TUNNEL_PROXY", "").rstrip("/")  # the proxy for clusters reached through an agent
AGENT_IMAGE = env.text("ANYWHERE_AGENT_IMAGE", "docker.io/library/python:3.13-slim")  # any image with Python 3.11
PUBLIC_KEY_PIN = connections.public_key_pin(env.text("ANYWHERE_PUBLIC_KEY_PIN", ""))
CSRF_TRUSTED_ORIGINS = [origin.rstrip("/") for origin in env.word_list("ANYWHERE_TRUSTED_ORIGINS", PUBLIC_URL)]

APPS = [  # ours: the routes, tasks and operations of each are found from this list
    "anywhere.accounts",
    "anywhere.operations",
    "anywhere.signon",
    "anywhere.alerts",
    "anywhere.clusters",
    "anywhere.machines",
    "catalog",
    "services.core",
    "services.adoption",
    "services.alerting",
    "services.consoles",
    "services.multicluster",
    "services.sets",
    "services.forwarding",
    "services.healing",
    "services.home",
    "services.approvals",
    "services.model_releases",
    "services.logs",
    "services.metering",
    "services.metrics",
    "services.moves",
    "services.pages",
    "services.policies",
    "services.protection",
    "services.rollouts",
    "services.runs",
    "services.cluster_shares",
    "services.sizing",
    "services.builds",
    "services.backups",
    "services.standbys",
    "services.imports",
    "services.logins",
    "services.exposure",
    "services.support",
    "services.timeline",
    "services.trends",
    "services.verification",
    "services.projects",
    "services.previews",
    "services.samples",
]
INSTALLED_APPS = [
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.postgres",
    "django.contrib.staticfiles",
    "rest_framework",
    "drf_spectacular",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    *APPS,
]
MIDDLEWARE = [
    "anywhere.lib.api.middleware.RequestIdMiddleware",
    "anywhere.web.request_counts.RequestCountsMiddleware",
    "anywhere.web.traces.TracesMiddleware",
    "django.middleware.security.SecurityMiddleware",
    "anywhere.lib.api.middleware.SecurityHeadersMiddleware",
    "anywhere.lib.api.middleware.CompressionMiddleware",
    "anywhere.lib.api.middleware.LimitsMiddleware",
    "anywhere.lib.api.middleware.SlashMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "anywhere.accounts.sessions.SessionUserMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
]
ROOT_URLCONF = "anywhere.web.urls"
WSGI_APPLICATION = "anywhere.web.wsgi.application"
APPEND_SLASH = True
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"  # as the released tables of apps that name no other
USE_TZ = True
TIME_ZONE = "UTC"
LANGUAGE_CODE = "en"
USE_I18N = False
TEMPLATES = [{"BACKEND": "django.template.backends.django.DjangoTemplates", "DIRS": [], "APP_DIRS": True}]


DATABASES = {"default": connections.database_settings(env.text("DATABASE_URL"))}
DATABASES["default"]["TEST"] = {"NAME": env.text("ANYWHERE_TEST_DATABASE", "test_anywhere")}

REDIS_URL = connections.broker_url(env.text("REDIS_URL", ""))
if REDIS_URL:
    CACHES = {"default": {"BACKEND": "django.core.cache.backends.redis.RedisCache", "LOCATION": REDIS_URL}}
else:
    CACHES = {"default": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}}

# Not Django's MAILERS, since an administrator can also set the server while the portal runs.
MAIL_SERVER = connections.mail_server(env.text("ANYWHERE_EMAIL_URL", ""))
DEFAULT_FROM_EMAIL = env.text("ANYWHERE_EMAIL_FROM", f"Anywhere <anywhere@{urlsplit(PUBLIC_URL).hostname}>")

METRICS_TOKEN = env.text("ANYWHERE_METRICS_TOKEN", "")  # for Prometheus
HEARTBEAT_URL = env.text("ANYWHERE_HEARTBEAT_URL", "")
TELEGRAM_URL = env.text("ANYWHERE_TELEGRAM_URL", "https://api.telegram.org").rstrip("/")
PAGERDUTY_URL = env.text("ANYWHERE_PAGERDUTY_URL", "https://events.pagerduty.com").rstrip("/")
ALLOW_PRIVATE_ADDRESSES = env.flag("ANYWHERE_ALLOW_PRIVATE_ADDRESSES", True)
PROXY_REFUSES_PRIVATE = env.flag("ANYWHERE_PROXY_REFUSES_PRIVATE")
ALLOW_PRIVATE_RECEIVERS = env.flag("ANYWHERE_ALLOW_PRIVATE_RECEIVERS", True)

# For repositories, receivers of alerts and issuers of tokens; never for clusters or between the portal's processes.
HTTPS_PROXY = env.text("HTTPS_PROXY", "") or env.text("https_proxy", "")
HTTP_PROXY = env.text("HTTP_PROXY", "") or env.text("http_proxy", "")
NO_PROXY = env.text("NO_PROXY", "") or env.text("no_proxy", "")

AUTH_USER_MODEL = "accounts.User"
AUTHENTICATION_BACKENDS = ["django.contrib.auth.backends.ModelBackend"]
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "django.contrib.auth.password_validation.MinimumLengthValidator", "OPTIONS": {"min_length": 10}},
    {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
]
PASSWORD_RESET_TIMEOUT = 4 * 3600
SESSION_ENGINE = "anywhere.accounts.sessions"
SESSION_COOKIE_HTTPONLY = True
SESSION_COOKIE_SAMESITE = "Lax"
SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = PUBLIC_URL.startswith("https:")
CSRF_COOKIE_SAMESITE = "Lax"
CSRF_FAILURE_VIEW = "anywhere.lib.api.errors.csrf_failure"
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")  # set by the reverse proxy, never by a client
SECURE_REFERRER_POLICY = "same-origin"
X_FRAME_OPTIONS = "DENY"
DATA_UPLOAD_MAX_MEMORY_SIZE = 2 * 1024 * 1024

# allauth speaks OpenID Connect and verifies second factors for anywhere.signon; none of its views is routed.
ACCOUNT_USER_MODEL_USERNAME_FIELD = None
ACCOUNT_LOGIN_METHODS = {"email"}
ACCOUNT_SIGNUP_FIELDS = ["email*"]
SOCIALACCOUNT_ADAPTER = "anywhere.signon.adapters.SignOnAdapter"
MFA_ADAPTER = "anywhere.signon.adapters.FactorAdapter"
MFA_TOTP_ISSUER = "Anywhere"
MFA_TOTP_TOLERANCE = 1  # periods of 30 s
MFA_RECOVERY_CODE_DIGITS = 12
SSO_CHECK_SECONDS = env.number("ANYWHERE_SSO_CHECK_SECONDS", 300)

STATIC_URL = "/assets/"
STATIC_ROOT = HOME / "static"
FRONTEND_DIST = Path(env.text("ANYWHERE_FRONTEND_DIST", str(ROOT / "frontend" / "dist")))
WHITENOISE_ROOT = FRONTEND_DIST if FRONTEND_DIST.is_dir() else None
WHITENOISE_ALLOW_ALL_ORIGINS = False
WHITENOISE_IMMUTABLE_FILE_TEST = r"^/assets/.+-[A-Za-z0-9_-]{8}\.[a-z0-9]+$"  # files with a hash in their name

REQUESTS_PER_MINUTE = env.number("ANYWHERE_REQUESTS_PER_MINUTE", 6000)
REST_FRAMEWORK = {
    "DEFAULT_AUTHENTICATION_CLASSES": [
        "anywhere.accounts.tokens.TokenAuthentication",
        "rest_framework.authentication.SessionAuthentication",
    ],
    "DEFAULT_PERMISSION_CLASSES": ["anywhere.accounts.permissions.IsSignedIn"],
    "DEFAULT_THROTTLE_CLASSES": ["anywhere.lib.api.rate_limit.RateLimit"],
    "DEFAULT_RENDERER_CLASSES": ["rest_framework.renderers.JSONRenderer"],
    "DEFAULT_PARSER_CLASSES": ["anywhere.lib.api.parsers.StrictJSONParser"],
    "DEFAULT_PAGINATION_CLASS": "anywhere.lib.api.pagination.CursorPages",
    "DEFAULT_SCHEMA_CLASS": "drf_spectacular.openapi.AutoSchema",
    "EXCEPTION_HANDLER": "anywhere.lib.api.errors.handle",
    "UNAUTHENTICATED_USER": None,
    "NUM_PROXIES": env.number("ANYWHERE_PROXIES", 1),
    "TEST_REQUEST_DEFAULT_FORMAT": "json",
}
SPECTACULAR_SETTINGS = {
    "TITLE": "Anywhere",
    "DESCRIPTION": "Managed open-source services on any Kubernetes cluster.",
    "VERSION": "1",
    "SERVE_INCLUDE_SCHEMA": False,
    "SCHEMA_PATH_PREFIX": "/api/v1",
    "COMPONENT_SPLIT_REQUEST": True,
    "COMPONENT_SPLIT_PATCH": False,
    "ENUM_GENERATE_CHOICE_DESCRIPTION": False,
    "ENUM_NAME_OVERRIDES": {
        "AlertSeverityEnum": "anywhere.alerts.models.Severity",
        "AlertStateEnum": ["open", "resolved"],
        "ApprovalStateEnum": "services.approvals.models.ApprovalState",
        "ClusterShareStateEnum": "services.cluster_shares.selectors.STATES",
        "PackageShareStateEnum": "catalog.models.PackageShareState",
        "ChannelKindEnum": "anywhere.alerts.models.ChannelKind",
        "ConformanceOutcomeEnum": "catalog.rules.conformance.OUTCOMES",
        "DownloadKindEnum": ["image", "pypi", "maven", "other"],
        "DeploymentStateEnum": "services.builds.api.serializers.STATES",
        "DeploymentTriggerEnum": "services.builds.api.serializers.TRIGGERS",
        "DifferenceStateEnum": "services.healing.api.views.STATES",
        "CapabilityStateEnum": "catalog.rules.capabilities.STATES",
        "FailoverStateEnum": "catalog.rules.management.FAILOVER_MODES",
        "IncidentStateEnum": "services.support.models.IncidentState",
        "IncidentUpdateKindEnum": "services.support.models.IncidentUpdateKind",
        "ProviderActionEnum": "services.support.actions.managed.NAMES",
        "MailSecurityEnum": "anywhere.accounts.models.MailSecurity",
        "ModelStageEnum": "services.model_releases.models.ModelStage",
        "NoticeStateEnum": "anywhere.alerts.models.NoticeState",
        "OperationStateEnum": "anywhere.operations.models.State",
        "OutcomeEnum": "services.verification.models.VerificationOutcome",
        "PackageKindEnum": "catalog.models.PackageKind",
        "PreviewStateEnum": "services.previews.selectors.STATES",
        "RepositoryKindEnum": "catalog.models.RepositoryKind",
        "RepositoryStateEnum": "catalog.api.repository_serializers.STATES",
        "RunStateEnum": "services.runs.rules.STATES",
        "RunTriggerEnum": "services.runs.rules.TRIGGERS",
        "ServiceStateEnum": "services.core.models.ServiceState",
        "SetActionEnum": "services.sets.rules.targets.ACTIONS",
        "StackStateEnum": "services.core.models.StackState",
        "UpdateLevelEnum": "services.rollouts.api.serializers.LEVELS",
        "VersionStateEnum": "catalog.models.VersionState",
    },
}

# Background operations
CELERY_BROKER_URL, CELERY_BROKER_USE_SSL = connections.celery_broker(REDIS_URL)
CELERY_TASK_IGNORE_RESULT = True
CELERY_TASK_ACKS_LATE = True
CELERY_TASK_REJECT_ON_WORKER_LOST = True
CELERY_WORKER_PREFETCH_MULTIPLIER = 1
CELERY_ACCEPT_CONTENT = ["json"]
CELERY_BROKER_CONNECTION_RETRY_ON_STARTUP = True
CELERY_BROKER_TRANSPORT_OPTIONS = {
    "visibility_timeout": 4 * 3600,
    "socket_timeout": 5,
    "socket_connect_timeout": 5,
    "queue_order_strategy": "anywhere.web.worker_queues:QueuesWithFreeThreads",
}
CELERY_TASK_PUBLISH_RETRY = False
CELERY_WORKER_HIJACK_ROOT_LOGGER = False
CELERY_DB_REUSE_MAX = 2**62  # Celery closes no connection to the database; anywhere.web.task_connections does
OPERATION_LEASE_SECONDS = env.number("ANYWHERE_LEASE_SECONDS", 30)
OPERATION_HEARTBEAT_SECONDS = env.number("ANYWHERE_HEARTBEAT_SECONDS", 8)

# History, in days; 0 keeps everything
KEEP_OPERATIONS_DAYS = env.number("ANYWHERE_KEEP_OPERATIONS_DAYS", 365)
KEEP_EVENTS_DAYS = env.number("ANYWHERE_KEEP_EVENTS_DAYS", 90)
KEEP_AUDIT_DAYS = env.number("ANYWHERE_KEEP_AUDIT_DAYS", 0)
KEEP_USAGE_DAYS = env.number("ANYWHERE_KEEP_USAGE_DAYS", 1100)  # three years and the month after

# Clusters
CONNECTOR = env.text("ANYWHERE_CONNECTOR", "anywhere.clusters.gateways.connect")
ALLOW_LOOPBACK_CLUSTERS = env.flag("ANYWHERE_ALLOW_LOOPBACK_CLUSTERS")
PRIVATE_CLUSTERS = env.endpoints("ANYWHERE_PRIVATE_CLUSTERS")
ALLOW_INSECURE_TLS = env.flag("ANYWHERE_ALLOW_INSECURE_TLS")
PRACTICE_ENABLED = env.flag("ANYWHERE_PRACTICE", True) and installation.has_practice()
CHART_CACHE = Path(env.text("ANYWHERE_CHART_CACHE", str(HOME / "charts")))
RUN_DIR = Path(env.text("ANYWHERE_RUN_DIR", str(HOME / "run")))
HELM = env.text("ANYWHERE_HELM", str(HOME / "bin" / "helm"))

# Consoles
CONSOLE_IDLE_MINUTES = env.number("ANYWHERE_CONSOLE_IDLE_MINUTES", 15)
CONSOLE_HOURS = env.number("ANYWHERE_CONSOLE_HOURS", 8)
CONSOLES_PER_PERSON = env.number("ANYWHERE_CONSOLES_PER_PERSON", 5)
FORWARD_IDLE_MINUTES = env.number("ANYWHERE_FORWARD_IDLE_MINUTES", 60)
FORWARD_HOURS = env.number("ANYWHERE_FORWARD_HOURS", 12)
FORWARDS_PER_PERSON = env.number("ANYWHERE_FORWARDS_PER_PERSON", 32)

_console = {
    "class": "logging.StreamHandler",
    "formatter": env.choice("ANYWHERE_LOG_FORMAT", ("json", "text")),
    "filters": ["periodic", "redact"],
}
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "filters": {
        "redact": {"()": "anywhere.lib.logs.RedactFilter"},
        "periodic": {"()": "anywhere.lib.logs.PeriodicTaskFilter"},
    },
    "formatters": {
        "json": {"()": "anywhere.lib.logs.JsonFormatter"},
        "text": {"()": "anywhere.lib.logs.TextFormatter"},
    },
    "handlers": {"console": _console},
    "root": {"handlers": ["console"], "level": env.text("ANYWHERE_LOG_LEVEL", "INFO")},
    "loggers": {
        "django.security.DisallowedHost": {"level": "ERROR"},
        "httpcore2": {"level": "INFO"},  # at DEBUG it logs headers
    },
}
