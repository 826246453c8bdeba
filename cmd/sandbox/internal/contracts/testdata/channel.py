"""Usage: channel.py ORIGIN JWT [APPOINTMENT]

Uses the generated package xiangyi_channel. Without APPOINTMENT, it books a visit and prints the page on which the
resident pays. With one, it cancels that visit and reads a report.
"""

import json
import sys
import uuid
from importlib import import_module
from typing import Any

# The package does not exist when this script is type-checked.
package = import_module("xiangyi_channel")
models = import_module("xiangyi_channel.models")


def attempt(client: Any, operation: str, *path: Any, **more: Any) -> Any:
    """Return an operation's result or problem."""
    return import_module(f"xiangyi_channel.api.default.{operation}").sync(*path, client=client, **more)


def call(client: Any, operation: str, *path: Any, **more: Any) -> Any:
    """Return an operation's result, or exit with its problem."""
    result = attempt(client, operation, *path, **more)
    if isinstance(result, models.Problem):
        sys.exit(f"{operation}: {result.code}: {result.detail}")
    return result


def free_slot(client: Any) -> Any:
    """Find a slot with a fee on the last day of some department."""
    for department in call(client, "list_departments").items:
        for day in call(client, "list_days", department.id).items[-1:]:
            for schedule in call(client, "list_schedules_of_day", department.id, day.date).items:
                slots = [slot for slot in call(client, "list_slots", schedule.id).items if slot.bookable]
                if slots and schedule.fee_fen:
                    return slots[0]
    sys.exit("no slot can be booked")


def book(client: Any) -> dict[str, Any]:
    """Book, and repeat the request as after a lost response."""
    doctors = call(client, "list_doctors").items
    call(client, "list_schedules_of_doctor", doctors[0].id)
    request = {"body": models.Booking(slot=free_slot(client).id), "idempotency_key": str(uuid.uuid4())}
    first, second = call(client, "book", **request), call(client, "book", **request)
    call(client, "list_appointments")
    call(client, "list_tasks")
    return {"id": first.id, "repeated": second.id, "dueFen": first.payment.due_fen, "page": first.payment.page}


def finish(client: Any, appointment: str) -> dict[str, Any]:
    """Cancel twice, and read the report that has the most results."""
    payment = call(client, "get_appointment", appointment).payment
    cancelled = call(client, "cancel", appointment, idempotency_key=str(uuid.uuid4()))
    refusal = attempt(client, "cancel", appointment, idempotency_key=str(uuid.uuid4()))
    reports = [call(client, "get_report", row.id) for row in call(client, "list_reports").items]
    fullest = max(reports, key=lambda r: len(r.results))
    report = call(client, "open_report", fullest.id, idempotency_key=str(uuid.uuid4()))
    file = call(client, "save_report", report.id, idempotency_key=str(uuid.uuid4()))
    return {
        "paid": payment.status,
        "paidFen": payment.paid_fen,
        "cancelled": cancelled.status,
        "refusal": refusal.code,
        "report": report.title,
        "results": len(report.results),
        "pdf": file.payload.read(5) == b"%PDF-",
    }


def main() -> None:
    """Exchange the JWT for a token, and run one of the two parts."""
    origin, jwt, *appointment = sys.argv[1:]
    token = call(package.Client(origin), "create_token", body=models.TokenRequest(assertion=jwt))
    client = package.AuthenticatedClient(origin, token=token.access_token)
    json.dump(finish(client, *appointment) if appointment else book(client), sys.stdout)


main()
