"""The base class of every API view."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from copy import copy
from functools import partial
from typing import Any, ClassVar

from django.db import transaction
from django.http import HttpRequest, HttpResponseBase
from django.urls import Resolver404, resolve
from django.utils.cache import get_conditional_response
from django.utils.encoding import force_bytes
from rest_framework import serializers
from rest_framework.request import Request, clone_request
from rest_framework.response import Response
from rest_framework.views import APIView

from anywhere.lib.api import conditions, idempotency, parameters
from anywhere.lib.api.pagination import CursorPages
from anywhere.lib.api.schema import Schema
from anywhere.lib.errors import AppError

# Set to the extension point of this name in services.core.extensions, which this layer cannot import.
AROUND_WRITES: Iterable[Callable[[ApiView, Callable[[], Response]], Response]] = ()


class ApiRequest(Request):
    """A request whose `user` is the signed-in user; views without authentication declare that explicitly."""

    user: Any


class ApiView(APIView):
    """One endpoint: parse → access → action → response.

    - `self.read(In)` gives the validated body; unknown fields are refused.
    - `self.page(queryset, Out)` gives a cursor page; set `is_paged = True` (documents it) and `ordering` when it is
      not newest first (the last name must be unique).
    - Query parameters are declared with `@extend_schema(parameters=…)`: others are refused, and so are values outside
      of a parameter's `enum`.
    - `self.accepted(operation_data)` gives 202 with `Location` of the operation.
    - Every GET response has an ETag and is 304 when `If-None-Match` matches (`has_etag = False` turns it off). Writes
      to the same path accept it as `If-Match`, as do actions below it, such as `…/pause/`. A resource with a
      generation uses `GenerationView`. A POST that changes nothing sets `is_read_only = True`: it ignores the header.
    - Every POST takes an Idempotency-Key, and so does each method in `keyed_methods`. `keep_answers` says how its
      response is stored for 24 hours: "clear", "sealed" (it has a secret) or "no" (the request has no effect, or
      nothing may be stored). With a key the whole request is one transaction: queue work with `transaction.on_commit`.
    - Pages are compressed, as are other GET responses with `is_compressed = True`. Never set it if a response has a
      secret: the compressed length leaks it to anyone who can inject text into the same response (BREACH).
    """

    schema = Schema()
    keep_answers: ClassVar[idempotency.Keep] = "clear"
    keyed_methods: ClassVar[tuple[str, ...]] = ("POST",)
    has_etag: ClassVar[bool] = True
    is_read_only: ClassVar[bool] = False
    is_paged: ClassVar[bool] = False
    is_compressed: ClassVar[bool] = False
    ordering: ClassVar[str | tuple[str, ...]] = ("-created_at", "-id")
    generation: int | None = None
    _held: idempotency.Reservation | None = None
    _refused: AppError | None = None

    def dispatch(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Return the response; a request with an idempotency key or If-Match runs in one transaction."""
        keyed = request.method in self.keyed_methods and idempotency.HEADER in request.headers
        if (not keyed or self.keep_answers == "no") and not self._is_conditional(request):
            response = super().dispatch(request, *args, **kwargs)
        else:
            with transaction.atomic():
                response = super().dispatch(request, *args, **kwargs)
                if response.status_code >= 400:
                    transaction.set_rollback(True)
        if self._refused is not None and self._refused.record is not None:
            self._refused.record()
        return response

    def initial(self, request: Request, *args: Any, **kwargs: Any) -> None:
        """Check the caller and the query, then the idempotency key and If-Match."""
        super().initial(request, *args, **kwargs)
        parameters.check(self, request)
        if request.method in self.keyed_methods:
            self._held = idempotency.begin(request, request.user, self.keep_answers)
        if self._is_conditional(request._request):
            address = request.path_info if "GET" in self.allowed_methods else conditions.parent_of(request.path_info)
            conditions.require_match(address, request.headers[conditions.HEADER], lambda: self._current_etag(address))
        if request.method in conditions.METHODS and request.method in self.allowed_methods and not self.is_read_only:
            self._wrap_handler(request.method.lower())

    def _wrap_handler(self, name: str) -> None:
        handle = partial(getattr(self, name), self.request, *self.args, **self.kwargs)
        for around in AROUND_WRITES:
            handle = partial(around, self, handle)
        setattr(self, name, lambda *_, **__: handle())

    def takes_if_match(self, method: str | None) -> bool:
        """Return whether this method's `If-Match` header is compared with the resource's ETag."""
        is_read_only = method == "POST" and (self.is_read_only or self.keep_answers == "no")
        is_change = method in conditions.METHODS and method in self.allowed_methods and not is_read_only
        return is_change and self.has_etag

    def _is_conditional(self, request: HttpRequest) -> bool:
        return conditions.HEADER in request.headers and self.takes_if_match(request.method)

    def _current_etag(self, address: str) -> str | None:
        """Return the ETag that a GET of the path would have; None when it would have none."""
        try:
            kind = getattr(resolve(address).func, "cls", None)
        except Resolver404:
            return None
        if kind is None or not hasattr(kind, "get") or not kind.has_etag:
            return None
        reading = clone_request(self.request, "GET")
        reading._request = copy(self.request._request)
        reading._request.path = reading._request.path_info = address  # a list links to its next page
        view = kind(request=reading, args=self.args, kwargs=self.kwargs)
        shown = view.get(reading, *self.args, **self.kwargs)
        content = self.request.accepted_renderer.render(shown.data, self.request.accepted_media_type)
        return conditions.etag_of(force_bytes(content), view.generation)

    def handle_exception(self, exc: Exception) -> Response:
        """Return the stored response for a repeated POST, or the problem response for an error."""
        if isinstance(exc, idempotency.Replay):
            return exc.response
        self._refused = exc if isinstance(exc, AppError) else None
        return super().handle_exception(exc)

    def finalize_response(self, request: Request, response: Any, *args: Any, **kwargs: Any) -> Any:
        """Store the response for its idempotency key, set its ETag and return it."""
        response = super().finalize_response(request, response, *args, **kwargs)
        if self._held is not None and isinstance(response, Response):
            idempotency.finish(self._held, response)
        response.may_be_compressed = request.method == "GET" and (self.is_paged or self.is_compressed)
        if self.has_etag and request.method in ("GET", "HEAD") and isinstance(response, Response):
            response.add_post_render_callback(lambda rendered: _with_etag(self.request, rendered, self.generation))
        return response

    def read(self, serializer: type[serializers.Serializer[Any]], **context: Any) -> dict[str, Any]:
        """Return the validated body."""
        read = serializer(data=self.request.data, context=self.get_serializer_context() | context)
        read.is_valid(raise_exception=True)
        return dict(read.validated_data)

    def show(
        self, serializer: type[serializers.BaseSerializer[Any]], row: Any, status: int = 200, **more: Any
    ) -> Response:
        """Return a response with one serialized object."""
        return Response(serializer(row, context=self.get_serializer_context() | more).data, status=status)

    def page(
        self,
        rows: Any,
        serializer: type[serializers.BaseSerializer[Any]],
        extra: Mapping[str, Any] | None = None,
        pages: CursorPages | None = None,
        **more: Any,
    ) -> Response:
        """Return one cursor page of the rows plus the `extra` fields; `pages` overrides the view's ordering."""
        pages = pages or CursorPages()
        found = pages.paginate_queryset(rows, self.request, self)
        shown = serializer(found, many=True, context=self.get_serializer_context() | more)
        return pages.get_paginated_response(shown.data, dict(extra or {}))

    def accepted(self, operation: Mapping[str, Any]) -> Response:
        """Return 202 with the operation and its `Location`."""
        return Response(operation, status=202, headers={"Location": f"/api/v1/operations/{operation['id']}/"})

    def get_serializer_context(self) -> dict[str, Any]:
        """Return the serializer context."""
        return {"request": self.request, "view": self}


class GenerationView(ApiView):
    """An endpoint whose actions compare `If-Match` with a generation. A GET sets `self.generation` for its ETag."""

    def takes_if_match(self, method: str | None) -> bool:
        """Return False: the header is not compared with a response's ETag."""
        return False


def _with_etag(request: Request, response: Response, generation: int | None) -> Any:
    """Return 304 when the client's copy is current, else the response with its ETag."""
    if response.status_code != 200:
        return None
    response["ETag"] = etag = conditions.etag_of(response.content, generation)
    return get_conditional_response(request._request, etag=etag, response=response)
