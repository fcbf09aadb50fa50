"""API views for maintaining published versions and reading their release notes."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.lib.api.serializers import page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from catalog import access, selectors
from catalog.api import serializers as shapes
from catalog.api.publish_authentication import PUBLISHERS
from catalog.publishing import releases


class OneVersion(ApiView):
    """One version of a package."""

    @extend_schema(operation_id="packages_show_version", responses=shapes.DescribedOut)
    def get(self, request: ApiRequest, name: str, version: str) -> Response:
        """Return the version as its publisher sees it."""
        package = access.get_own_package(request.user, name, to="view")
        return self.show(shapes.DescribedOut, access.get_version(request.user, package, version))

    @extend_schema(
        operation_id="packages_describe_version", request=shapes.DescribeVersionIn, responses=shapes.DescribedOut
    )
    def patch(self, request: ApiRequest, name: str, version: str) -> Response:
        """List, deprecate or withdraw a version, or set its security notice or release notes. Requires an owner."""
        package = access.get_own_package(request.user, name, to="own")
        row = access.get_version(request.user, package, version)
        return self.show(
            shapes.DescribedOut, releases.describe_version(row, request.user, self.read(shapes.DescribeVersionIn))
        )


class Upload(ApiView):
    """A chart that was uploaded to be published."""

    authentication_classes = PUBLISHERS

    @extend_schema(operation_id="providers_upload", responses=shapes.UploadOut)
    def get(self, request: ApiRequest, slug: str, id: UUID) -> Response:
        """Return the upload's state and findings; `id` is the ID of its publish operation."""
        provider = access.get_provider(request.user, slug)
        return self.show(shapes.UploadOut, access.get_upload(provider, id))


class ReleaseNotes(ApiView):
    """What changed between two versions."""

    is_compressed = True

    @extend_schema(
        operation_id="packages_release_notes",
        parameters=[
            OpenApiParameter("after", str, description="The installed version. Default: no lower bound."),
            OpenApiParameter("until", str, description="The version to upgrade to. Default: the newest."),
        ],
        responses=shapes.ReleaseNotesListOut,
    )
    def get(self, request: ApiRequest, name: str) -> Response:
        """Return the release notes of the versions that an upgrade goes through, newest first, at most 50."""
        rows = access.visible_versions(request.user, access.get_package(request.user, name))
        after, until = (request.query_params.get(key, "") for key in ("after", "until"))
        return self.show(shapes.ReleaseNotesListOut, {"results": selectors.release_notes(rows, after, until)})


class ReleaseChannels(ApiView):
    """The channels of a package."""

    is_paged = True
    ordering = ("name",)

    @extend_schema(operation_id="packages_channels", responses=page_of(shapes.ReleaseChannelOut))
    def get(self, request: ApiRequest, name: str) -> Response:
        """Return a page of channels with the versions they point to."""
        rows = access.get_package(request.user, name).release_channels.select_related("version")
        return self.page(rows.only("name", "moved_at", "version__version"), shapes.ReleaseChannelOut)

    @extend_schema(
        operation_id="packages_move_channel", request=shapes.MoveChannelIn, responses=shapes.ReleaseChannelOut
    )
    def post(self, request: ApiRequest, name: str) -> Response:
        """Create or move a channel. Services that follow the channel are offered its version. Requires an owner."""
        package = access.get_own_package(request.user, name, to="own")
        body = self.read(shapes.MoveChannelIn)
        version = access.get_version(request.user, package, body["version"])
        return self.show(shapes.ReleaseChannelOut, releases.move_channel(package, request.user, body["name"], version))


class OneChannel(ApiView):
    """One channel of a package."""

    @extend_schema(operation_id="packages_show_channel", responses=shapes.ReleaseChannelOut)
    def get(self, request: ApiRequest, name: str, channel: str) -> Response:
        """Return the channel with the version it points to."""
        return self.show(shapes.ReleaseChannelOut, access.get_channel(access.get_package(request.user, name), channel))

    @extend_schema(operation_id="packages_remove_channel", responses={204: None})
    def delete(self, request: ApiRequest, name: str, channel: str) -> Response:
        """Remove a channel; its version stays. Requires an owner."""
        package = access.get_own_package(request.user, name, to="own")
        releases.remove_channel(access.get_channel(package, channel), request.user)
        return Response(status=204)
