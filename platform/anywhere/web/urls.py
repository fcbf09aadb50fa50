"""URL routes: each app's API under /api/v1/, the health checks, the manual, and the browser app everywhere else."""

from __future__ import annotations

from django.urls import URLPattern, URLResolver, include, path, re_path

from anywhere.clusters.api import join_script
from anywhere.lib.api import description
from anywhere.web import health, portal
from anywhere.web.apps import api_modules
from anywhere.web.manual import views as docs
from anywhere.web.status import scraping
from anywhere.web.status.api import StatusView

ROUTES = api_modules("urls")

urlpatterns: list[URLPattern | URLResolver] = [path("api/v1/", include(routes)) for routes in ROUTES]
urlpatterns += [path("api/v1/openapi.json", description.as_json), path("api/v1/openapi.yaml", description.as_yaml)]
urlpatterns += [path("healthz", health.healthz), path("readyz", health.readyz)]
urlpatterns.append(path("api/v1/status/", StatusView.as_view()))
urlpatterns.append(path("metrics", scraping.metrics))
urlpatterns += [path("join/", join_script.step), path("join/<str:code>", join_script.script)]
urlpatterns += [path("docs/errors", docs.errors), path("docs/command-line", docs.command_line)]
urlpatterns += [path("docs/api", docs.api), path("docs/api/<slug:tag>", docs.api)]
urlpatterns.append(re_path(r"^docs(?:/(?P<name>.*))?$", docs.manual))
urlpatterns += [route for routes in ROUTES for route in getattr(routes, "root_urlpatterns", ())]
urlpatterns.append(re_path(r"^(?!api/|assets/).*$", portal.index))

handler400 = "anywhere.lib.api.errors.bad_request"
handler403 = "anywhere.lib.api.errors.permission_denied"
handler404 = "anywhere.lib.api.errors.not_found"
handler500 = "anywhere.lib.api.errors.server_error"
