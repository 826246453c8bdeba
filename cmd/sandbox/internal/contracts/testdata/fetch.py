"""Usage: fetch.py ORIGIN CA CERT KEY DAY

Prints a day's records, which it fetches with the generated package xiangyi_data.
"""

import json
import ssl
import sys
from datetime import date
from importlib import import_module

# The package does not exist when this script is type-checked.
package = import_module("xiangyi_data")
models = import_module("xiangyi_data.models")
fetch_class = import_module("xiangyi_data.api.default.fetch_class")

origin, ca, cert, key = sys.argv[1:5]
day = date.fromisoformat(sys.argv[5])
tls = ssl.create_default_context(cafile=ca)
tls.load_cert_chain(cert, key)
client = package.Client(origin, verify_ssl=tls)
table = fetch_class.sync(models.ClassName.RECORDS, client=client, from_=day, until=day)
json.dump({"count": table.count, "rows": table.rows}, sys.stdout)
