openapi: 3.1.0
info:
  title: Xiangyi channel interface
  version: "1"
  description: |
    Booking, to-dos and reports of one resident, for a host app that the county has registered. This contract is the
    project's own. The manual's page `reference/phone.md` has the JWT's claims, the error codes and the rate limits.

    Amounts are in fen, and texts are Chinese. A member that is not required is absent when it is unknown or does not
    apply. Later releases may add members and error codes. A `page` is a path of the residents' pages: open it with a
    JWT that has it as the claim `path`.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
    description: The county's `phone.address`.
security:
  - token: []

paths:
  /api/v1/token:
    post:
      operationId: createToken
      summary: Exchange a host app's JWT for a bearer token
      description: Each JWT works once.
      security: []
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/TokenRequest"}}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/departments:
    get:
      operationId: listDepartments
      summary: List the departments
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/DepartmentList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/departments/{department}/days:
    get:
      operationId: listDays
      summary: List a department's days that have places
      parameters:
        - {name: department, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/DayList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/departments/{department}/days/{date}:
    get:
      operationId: listSchedulesOfDay
      summary: List a day's clinics that have places
      parameters:
        - {name: department, in: path, required: true, schema: {type: string}}
        - {name: date, in: path, required: true, schema: {type: string, format: date}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ScheduleList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/doctors:
    get:
      operationId: listDoctors
      summary: List the doctors who can be booked
      parameters:
        - {name: department, in: query, schema: {type: string}, description: A department's ID.}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/DoctorList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/doctors/{doctor}/schedules:
    get:
      operationId: listSchedulesOfDoctor
      summary: List a doctor's clinics that have places
      parameters:
        - {name: doctor, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ScheduleList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/schedules/{session}/slots:
    get:
      operationId: listSlots
      summary: List a clinic's open slots
      parameters:
        - {name: session, in: path, required: true, schema: {type: string}, description: A schedule's ID.}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/SlotList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/appointments:
    get:
      operationId: listAppointments
      summary: List the coming appointments, then those of the last 90 days
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/AppointmentList"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: book
      summary: Book a slot
      description: Before it, tell the resident to call 120 in an emergency instead of waiting for the visit.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Booking"}}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/AppointmentDetail"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/appointments/{appointment}:
    get:
      operationId: getAppointment
      summary: Read an appointment and its payment
      parameters:
        - {name: appointment, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/AppointmentDetail"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/appointments/{appointment}/cancel:
    post:
      operationId: cancel
      summary: Cancel an appointment
      description: What was paid online is refunded.
      parameters:
        - {name: appointment, in: path, required: true, schema: {type: string}}
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/AppointmentDetail"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/tasks:
    get:
      operationId: listTasks
      summary: List the resident's to-dos, most pressing first
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/TaskList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/reports:
    get:
      operationId: listReports
      summary: List all released reports, newest first
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ReportList"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/reports/{report}:
    get:
      operationId: getReport
      summary: Read a report, and leave it unread
      parameters:
        - {name: report, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ReportDetail"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/reports/{report}/open:
    post:
      operationId: openReport
      summary: Read a report, and record that the resident has seen it
      parameters:
        - {name: report, in: path, required: true, schema: {type: string}}
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ReportDetail"}}}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/reports/{report}/pdf:
    post:
      operationId: saveReport
      summary: Make a numbered PDF copy of a report
      parameters:
        - {name: report, in: path, required: true, schema: {type: string}}
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: OK
          content: {application/pdf: {schema: {type: string, format: binary}}}
        default: {$ref: "#/components/responses/Problem"}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The `accessToken` of `createToken`.}
  parameters:
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      required: true
      description: |
        New for each thing that the resident asks for. The same request with the same key acts once, also under a later
        token, and a refused one stays refused, with the same `code` but a general `detail`. With another path or body it is another request.
      schema: {type: string, minLength: 1, maxLength: 128}
  responses:
    Problem:
      description: A refusal (4xx), or an unknown outcome (503). `429` has `Retry-After`.
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  schemas:
    Problem:
      type: object
      required: [status, code, detail]
      properties:
        status: {type: integer}
        code: {type: string, description: "Stable. Branch on this."}
        detail: {type: string, description: "For the resident. The wording may change."}
        field: {type: string, description: "The input at fault."}
        page: {type: string, description: "Where the resident can go on."}
    TokenRequest:
      type: object
      additionalProperties: false
      required: [assertion]
      properties:
        assertion: {type: string, description: "The JWT."}
    Token:
      type: object
      required: [accessToken, expiresIn]
      properties:
        accessToken: {type: string}
        expiresIn: {type: integer, description: "Seconds."}
    DepartmentList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Department"}}
    Department:
      type: object
      required: [id, name, organization]
      properties:
        id: {type: string}
        name: {type: string}
        organization: {type: string}
        location: {type: string}
        nextStart: {type: string, format: date-time, description: "Of its next clinic."}
    DayList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Day"}}
        warning: {$ref: "#/components/schemas/SameDayWarning"}
    SameDayWarning:
      type: object
      required: [text, page]
      properties:
        text: {type: string, description: "The resident was told to see a doctor today. Show this above the days."}
        page: {type: string}
    Day:
      type: object
      required: [date, free, onRequest]
      properties:
        date: {type: string, format: date}
        free: {type: integer, description: "Bookable slots and walk-in numbers."}
        onRequest: {type: integer, description: "Slots that the hospital must confirm."}
    DoctorList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Doctor"}}
    Doctor:
      type: object
      required: [id, name, department, organization]
      properties:
        id: {type: string}
        name: {type: string}
        title: {type: string}
        department: {type: string}
        organization: {type: string}
        specialty: {type: string}
    Visit:
      type: object
      required: [id, start, end, doctor, department, organization]
      properties:
        id: {type: string}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        doctor: {type: string}
        department: {type: string}
        organization: {type: string}
        feeFen: {type: integer, description: "Absent means unknown, not free."}
    ScheduleList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Schedule"}}
    Schedule:
      allOf:
        - $ref: "#/components/schemas/Visit"
        - type: object
          required: [free, onRequest]
          properties:
            free: {type: integer, description: "Bookable slots and walk-in numbers."}
            onRequest: {type: integer, description: "Slots that the hospital must confirm."}
    SlotList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Slot"}}
    Slot:
      type: object
      required: [id, start, end, bookable, page]
      properties:
        id: {type: string}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        bookable: {type: boolean, description: "If false, it can only be requested, on its page."}
        page: {type: string}
    Booking:
      type: object
      additionalProperties: false
      required: [slot]
      properties:
        slot: {type: string, description: "A slot's ID."}
    AppointmentList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Appointment"}}
    Appointment:
      allOf:
        - $ref: "#/components/schemas/Visit"
        - type: object
          required: [number, status, receipt, notes, page]
          properties:
            number: {type: string, description: "What the resident quotes at the counter."}
            status:
              type: string
              enum: [requested, declined, booked, cancelled, rescheduled, needs-rebooking, checked-in, called, missed, no-show, seen]
            location: {type: string}
            queueNumber: {type: string}
            reason: {type: string, description: "Of the status."}
            receipt: {type: string, description: "Whether the hospital has it yet, in words."}
            notes: {type: array, items: {type: string}, description: "What to do next."}
            page: {type: string}
    AppointmentDetail:
      allOf:
        - $ref: "#/components/schemas/Appointment"
        - type: object
          required: [cancellable]
          properties:
            cancellable: {type: boolean}
            questionnairePage: {type: string, description: "While questions before the visit are open."}
            payment: {$ref: "#/components/schemas/Payment"}
    Payment:
      type: object
      required: [status, dueFen, paidFen, refundedFen]
      properties:
        status: {type: string, enum: [unpaid, part-paid, paid, refunding, part-refunded, refunded, expired, closed]}
        dueFen: {type: integer, description: "Zero unless it can be paid now."}
        paidFen: {type: integer, description: "Paid and kept. A refund leaves it as soon as it is ordered."}
        refundedFen: {type: integer, description: "Refunds that the provider has confirmed."}
        page: {type: string, description: "Where the resident pays."}
    TaskList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Task"}}
    Task:
      type: object
      required: [description, urgent, clash, page]
      properties:
        description: {type: string}
        subject: {type: string, description: "The doctor, or the first test or medicine."}
        count: {type: integer, description: "Of tests or medicines, if several."}
        pickupCode: {type: string}
        instruction: {type: string, description: "The doctor's own words."}
        urgent: {type: boolean, description: "An emergency."}
        start: {type: string, format: date-time, description: "When the resident is expected."}
        due: {type: string, format: date-time, description: "A deadline."}
        location: {type: string}
        clash: {type: boolean, description: "Another booking is too close in time."}
        dueFen: {type: integer}
        page: {type: string}
    Report:
      type: object
      required: [id, status, title, performer, issued, labels, page]
      properties:
        id: {type: string}
        status:
          type: string
          enum: [final, outdated, withdrawn]
          description: "An outdated report has a correction that is not released yet."
        title: {type: string}
        performer: {type: string}
        issued: {type: string, format: date-time}
        labels: {type: array, items: {type: string}, description: "Such as 已更正. Show them."}
        page: {type: string}
    ReportList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/ReportSummary"}}
    ReportSummary:
      allOf:
        - $ref: "#/components/schemas/Report"
        - type: object
          required: [category, unread]
          properties:
            category: {type: string, description: "`lab`, `imaging` or `exam`, which is a check-up."}
            unread: {type: boolean}
    ReportDetail:
      allOf:
        - $ref: "#/components/schemas/Report"
        - type: object
          required: [urgent, disputed, allNormal, results, hasMedia, advice]
          properties:
            collected: {type: string, format: date-time}
            urgent: {type: boolean, description: "It holds a danger that no doctor has handled."}
            disputed: {type: boolean, description: "Staff are checking other content that came under its number."}
            allNormal: {type: boolean, description: "Only this allows the word normal for the whole report."}
            results: {type: array, items: {$ref: "#/components/schemas/Result"}}
            notMeasured: {type: array, items: {type: string}}
            conclusion: {type: string}
            comment: {type: string}
            interpretations: {type: array, items: {$ref: "#/components/schemas/Interpretation"}}
            hasMedia: {type: boolean, description: "Its page has images or the hospital's own PDF."}
            advice: {type: string, description: "Always show it, and first if the report is urgent."}
    Result:
      type: object
      required: [code, name, status, interpretation]
      properties:
        section: {type: string, description: "Of a check-up."}
        code: {type: string}
        name: {type: string}
        status: {type: string, enum: [final, pending, cancelled]}
        value: {type: string}
        unit: {type: string}
        referenceRange: {type: string}
        interpretation:
          type: string
          enum: ["N", L, H, A, LL, HH, AA, unknown]
          description: "HL7's code. Never show unknown as normal."
        label: {type: string, description: "Such as 偏低, or a drug susceptibility."}
    Interpretation:
      type: object
      required: [author, time, text, outdated]
      properties:
        author: {type: string}
        time: {type: string, format: date-time}
        text: {type: string}
        outdated: {type: boolean, description: "It is about another version of the report."}
