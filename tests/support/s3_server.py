"""One S3 bucket in memory that does what Amazon's API reference allows and a simple store does not.

It refuses a request signed for another region or key (error responses), a body without a correct Content-MD5
(Object Lock), and answers every nth request with 503. ListObjectsV2 gives short pages, and an empty one first.
It also answers AssumeRoleWithWebIdentity as STS does, with keys that work only with their session token. Signatures
themselves are not verified, neither those of requests nor those of tokens.
"""

from __future__ import annotations

import hashlib
import itertools
import json
import re
from base64 import b64decode, b64encode, urlsafe_b64decode
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from urllib.parse import parse_qsl, unquote, urlsplit

from tests.support.http_server import listening

NAME, REGION, KEY_ID = "copies", "fr-par", "AKIDEXAMPLE"
ROLE, ROLE_KEY_ID, SESSION = "arn:aws:iam::123456789012:role/backups", "ASIAEXAMPLE", "Fwo/GZ+XI" * 100 + "="
MODIFIED = "2030-01-31T08:00:00.000Z"


@dataclass
class StrictBucket:
    """`denied` are the methods that its policy refuses, with LIST for a listing; its role trusts `namespaces`."""

    endpoint: str = ""
    throttles_every: int = 0
    key_id: str = KEY_ID
    denied: set[str] = field(default_factory=set)
    namespaces: set[str] = field(default_factory=set)
    objects: dict[str, bytes] = field(default_factory=dict)
    throttled: int = 0
    _uploads: dict[str, dict[int, bytes]] = field(default_factory=dict)
    _requests: Iterator[int] = field(default_factory=lambda: itertools.count(1))

    def answer(self, request: BaseHTTPRequestHandler, body: bytes) -> tuple[int, bytes]:
        url = urlsplit(request.path)
        bucket, _, key = unquote(url.path)[1:].partition("/")
        query = dict(parse_qsl(url.query, keep_blank_values=True))
        if not bucket:
            return self._assume_role(query | dict(parse_qsl(body.decode())))
        method = "DELETE" if "delete" in query else request.command if key else "LIST"
        if refusal := self._refusal(request, bucket, method):
            return refusal
        if method == "LIST":
            return 200, self._page(query)
        needs_checksum = method == "PUT" or "delete" in query
        if needs_checksum and request.headers.get("Content-MD5") != b64encode(hashlib.md5(body).digest()).decode():
            return _error(400, "InvalidRequest", "Content-MD5 is required for Put Object requests with Object Lock")
        if query.keys() & {"uploads", "uploadId"}:
            return self._multipart(method, key, query, body)
        if method == "PUT":
            self.objects[key] = body
            return 200, b""
        if method == "DELETE":
            for name in [key] if key else re.findall("<Key>(.*?)</Key>", body.decode()):
                self.objects.pop(name, None)
            return (204, b"") if key else (200, b"<DeleteResult/>")
        if key not in self.objects:
            return _error(404, "NoSuchKey", "The specified key does not exist.")
        if wanted := re.fullmatch(r"bytes=(\d+)-(\d*)", request.headers.get("Range", "")):
            return 206, self.objects[key][int(wanted[1]) : int(wanted[2]) + 1 if wanted[2] else None]
        return 200, self.objects[key]

    def _assume_role(self, given: dict[str, str]) -> tuple[int, bytes]:
        def response(status: int, name: str, content: str) -> tuple[int, bytes]:
            return status, f'<{name} xmlns="https://sts.amazonaws.com/doc/2011-06-15/">{content}</{name}>'.encode()

        def refusal(status: int, code: str, message: str) -> tuple[int, bytes]:
            error = _element("Error", f"<Type>Sender</Type><Code>{code}</Code><Message>{message}</Message>")
            return response(status, "ErrorResponse", error)

        assert (given["Action"], given["Version"]) == ("AssumeRoleWithWebIdentity", "2011-06-15")
        assert re.fullmatch(r"[\w+=,.@-]{2,64}", given["RoleSessionName"])
        claims = json.loads(urlsafe_b64decode(given["WebIdentityToken"].split(".")[1] + "=="))
        if claims["aud"] != ["anywhere-backups"]:
            return refusal(400, "InvalidIdentityToken", "Incorrect token audience")
        if given["RoleArn"] != ROLE or claims["sub"].split(":")[2] not in self.namespaces:
            return refusal(403, "AccessDenied", "Not authorized to perform sts:AssumeRoleWithWebIdentity")
        keys = {"AccessKeyId": ROLE_KEY_ID, "SecretAccessKey": "s/+", "SessionToken": SESSION}
        text = "\n".join(_element(*one) for one in {**keys, "Expiration": "2099-01-01T00:00:00Z"}.items())
        result = _element("AssumeRoleWithWebIdentityResult", _element("Credentials", text))
        return response(200, "AssumeRoleWithWebIdentityResponse", result)

    def _refusal(self, request: BaseHTTPRequestHandler, bucket: str, method: str) -> tuple[int, bytes] | None:
        credential = request.headers.get("Authorization", "")
        if self.throttles_every and next(self._requests) % self.throttles_every == 0:
            self.throttled += 1
            return _error(503, "SlowDown", "Please reduce your request rate.")
        has_session = request.headers.get("x-amz-security-token") == SESSION and "x-amz-security-token" in credential
        if f"Credential={ROLE_KEY_ID if has_session else self.key_id}/" not in credential:
            return _error(
                403, "InvalidAccessKeyId", "The AWS Access Key Id you provided does not exist in our records."
            )
        if (signed := credential.split("/")[2]) != REGION:
            message = f"The authorization header is malformed; the region '{signed}' is wrong; expecting '{REGION}'"
            return _error(400, "AuthorizationHeaderMalformed", message, f"<Region>{REGION}</Region>")
        if bucket != NAME:
            return _error(404, "NoSuchBucket", "The specified bucket does not exist")
        return _error(403, "AccessDenied", "Access Denied") if method in self.denied else None

    def _multipart(self, method: str, key: str, query: dict[str, str], body: bytes) -> tuple[int, bytes]:
        if "uploads" in query:
            self._uploads[upload := f"upload-{next(self._requests)}"] = {}
            return 200, _element("InitiateMultipartUploadResult", _element("UploadId", upload)).encode()
        if query["uploadId"] not in self._uploads:
            return _error(404, "NoSuchUpload", "The specified upload does not exist.")
        if method == "PUT":
            self._uploads[query["uploadId"]][int(query["partNumber"])] = body
            return 200, b""
        parts = self._uploads.pop(query["uploadId"])
        if method == "DELETE":
            return 204, b""
        self.objects[key] = b"".join(parts[number] for number in sorted(parts))
        return 200, _element("CompleteMultipartUploadResult", _element("ETag", "whole")).encode()

    def _page(self, query: dict[str, str]) -> bytes:
        token, prefix, objects = query.get("continuation-token"), query.get("prefix", ""), dict(self.objects)
        after = b64decode(token)[3:].decode() if token else query.get("start-after", "")
        rests = [name.removeprefix(prefix) for name in objects if name.startswith(prefix)]
        if delimiter := query.get("delimiter"):
            rests = ["".join(rest.partition(delimiter)[:2]) for rest in rests]
        names = sorted({prefix + rest for rest in rests if prefix + rest > after})
        page = names[: max(3, len(names) // 2) if token else 0]
        text = "".join(
            _element(
                "Contents", f"<Key>{name}</Key><LastModified>{MODIFIED}</LastModified><Size>{len(objects[name])}</Size>"
            )
            if name in objects
            else _element("CommonPrefixes", _element("Prefix", name))
            for name in page
        )
        if is_truncated := page != names:
            token = b64encode(b"\xfb\xff\xff" + (page[-1] if page else after).encode()).decode()  # begins with "+/"
            text += _element("NextContinuationToken", token)
        return _element("ListBucketResult", text + _element("IsTruncated", str(is_truncated).lower())).encode()


def _element(name: str, content: str) -> str:
    return f"<{name}>{content}</{name}>"


def _error(status: int, code: str, message: str, more: str = "") -> tuple[int, bytes]:
    error = f"<Error><Code>{code}</Code><Message>{message}</Message>{more}</Error>"
    return status, f'<?xml version="1.0" encoding="UTF-8"?>\n{error}'.encode()


@contextmanager
def strict_bucket(host: str = "127.0.0.1", certificate: Path | None = None) -> Iterator[StrictBucket]:
    bucket = StrictBucket()

    class S3Handler(BaseHTTPRequestHandler):
        protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

        def respond(self) -> None:
            sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, body = bucket.answer(self, sent)
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.send_header("ETag", f'"{hashlib.md5(sent).hexdigest()}"')
            self.send_header("Last-Modified", "Thu, 31 Jan 2030 08:00:00 GMT")
            self.end_headers()
            if self.command != "HEAD":
                self.wfile.write(body)

        do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = respond  # noqa: N815

        def log_message(self, *_: object) -> None:
            pass

    with listening(S3Handler, host, certificate) as bucket.endpoint:
        yield bucket
