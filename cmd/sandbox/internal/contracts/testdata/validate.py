"""Usage: validate.py CONTRACT < exchanges.json

Checks an OpenAPI document with openapi-spec-validator, and HTTP exchanges against it with openapi-core.
"""

import json
import re
import sys
from types import SimpleNamespace
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from openapi_core import Config, OpenAPI
from openapi_core.exceptions import OpenAPIError
from openapi_core.security.factories import SecurityProviderFactory
from openapi_core.security.providers import UnsupportedProvider
from openapi_core.testing import MockRequest, MockResponse

# openapi-core does not know this scheme of OpenAPI 3.1. It leaves nothing to check in a request.
SecurityProviderFactory.PROVIDERS["mutualTLS"] = UnsupportedProvider


def content(message: dict[str, Any]) -> dict[str, Any]:
    """Convert a recorded request or response to the arguments of openapi-core's classes."""
    headers = {name: values[0] for name, values in message["Header"].items()}
    return {"data": message["Body"].encode(), "headers": headers, "content_type": headers.get("Content-Type", "")}


def problem(api: OpenAPI, exchange: dict[str, Any]) -> str:
    """Return why the contract refuses an exchange, or an empty string."""
    url = urlsplit(exchange["URL"])
    query = dict(parse_qsl(url.query))
    request: Any = MockRequest(
        f"{url.scheme}://{url.netloc}", exchange["Method"], url.path, args=query, **content(exchange["Request"])
    )
    if exchange["Webhook"]:
        request = SimpleNamespace(name=exchange["Webhook"], **vars(request))
    try:
        if not exchange["BadRequest"]:
            api.validate_request(request)
        api.validate_response(request, MockResponse(status_code=exchange["Status"], **content(exchange["Response"])))
    except OpenAPIError as error:
        return f"{type(error).__name__}: {error}: {error.__cause__}"
    return ""


def main() -> None:
    """Print each exchange's problem, and the operations that no exchange has completed."""
    config = Config(
        extra_media_type_deserializers={"application/pdf": bytes.decode, "application/problem+json": json.loads}
    )
    api = OpenAPI.from_file_path(sys.argv[1], config=config)  # raises if the document is invalid
    exchanges = json.load(sys.stdin)
    used = {e["Webhook"] or urlsplit(e["URL"]).path for e in exchanges if e["Status"] == 200}
    names = [name for part in ("paths", "webhooks") if part in api.spec for name in (api.spec / part).str_keys()]
    unused = [name for name in names if not any(re.fullmatch(re.sub(r"{\w+}", "[^/]+", name), u) for u in used)]
    json.dump({"Problems": [problem(api, e) for e in exchanges], "Unused": unused}, sys.stdout)


main()
