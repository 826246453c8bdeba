# openapi-python-client returns a file only for this media type.
content_type_overrides: {application/pdf: application/octet-stream}
