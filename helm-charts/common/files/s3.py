"""A minimal S3 client for the bound object store. Keys are read from /bindings and never printed."""

import hashlib
import hmac
import http.client
import ssl
import urllib.error
import urllib.parse
import urllib.request
from datetime import datetime, timezone
from pathlib import Path

BINDING = Path("/bindings/object-store")


def known(key, default=""):
    """Return an entry of the binding."""
    file = BINDING / key
    return file.read_text().strip() if file.is_file() else default


def address(bucket, key):
    """Return scheme, host and path of an object: the bucket in the path, or, where the binding says so, in the host."""
    endpoint = known("endpoint")
    parts = urllib.parse.urlsplit(endpoint if "://" in endpoint else f"http://{endpoint}")
    host, path = parts.netloc, f"{parts.path.rstrip('/')}/{bucket}/{key}"
    if known("path-style", "true") == "false":
        host, path = f"{bucket}.{parts.netloc}", f"{parts.path.rstrip('/')}/{key}"
    return parts.scheme, host, urllib.parse.quote(path, safe="/-_.~")


def signed(verb, bucket, key="", query=None, body=b""):
    """Return the request for an object or, without a key, the bucket, signed by AWS Signature Version 4."""
    scheme, host, path = address(bucket, key)
    parameters = sorted((query or {}).items())
    canonical_query = "&".join("=".join(urllib.parse.quote(word, safe="-_.~") for word in pair) for pair in parameters)
    now = datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%SZ")
    content, region = hashlib.sha256(body).hexdigest(), known("region", "us-east-1")
    scope = f"{now[:8]}/{region}/s3/aws4_request"
    headers = {"host": host, "x-amz-content-sha256": content, "x-amz-date": now}
    names = ";".join(headers)
    canonical_headers = "".join(f"{name}:{value}\n" for name, value in headers.items())
    canonical = f"{verb}\n{path}\n{canonical_query}\n{canonical_headers}\n{names}\n{content}"
    text = f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(canonical.encode()).hexdigest()}"
    secret = f"AWS4{known('secret-access-key')}".encode()
    for word in (now[:8], region, "s3", "aws4_request"):
        secret = hmac.new(secret, word.encode(), hashlib.sha256).digest()
    signature = hmac.new(secret, text.encode(), hashlib.sha256).hexdigest()
    credential = f"{known('access-key-id')}/{scope}"
    headers["Authorization"] = f"AWS4-HMAC-SHA256 Credential={credential}, SignedHeaders={names}, Signature={signature}"
    url = f"{scheme}://{host}{path}{'?' + canonical_query if canonical_query else ''}"
    return urllib.request.Request(url, method=verb, headers=headers, data=body or None)


def opened(request):
    """Return the response to a request, trusting the CA certificates of the image and of the binding."""
    trust = ssl.create_default_context()
    if (BINDING / "certificates").is_file():
        trust.load_verify_locations(BINDING / "certificates")
    return urllib.request.urlopen(request, timeout=60, context=trust)


def lasting(error):
    """Return whether the error is permanent, so that a retry is pointless."""
    return isinstance(error, urllib.error.HTTPError) and error.code < 500 and error.code not in (408, 429)


FAILURES = (OSError, http.client.HTTPException)  # network and protocol errors
