openapi: 3.1.0
info:
  title: Xiangyi data API
  version: "1"
  description: |
    A regulator or another subscriber fetches a county's data, one class and period at a time, or the county pushes it.
    No class names a resident. The manual's page `reference/province.md` says how rows are counted.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: https://{address}
    variables:
      address:
        default: 127.0.0.1:7424
        description: The setting `regulator.listen` of a county node.
security:
  - subscriber: []

paths:
  /v1/:
    get:
      operationId: listClasses
      summary: List the data classes
      responses:
        "200":
          description: Every class, including those that the subscriber may not fetch.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ClassList"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "503": {$ref: "#/components/responses/Unavailable"}

  /v1/{class}:
    get:
      operationId: fetchClass
      summary: Fetch the rows of one class
      description: |
        The period is at most a year, and its days are in China time. `institutions`, `staff` and `subjects` give the
        current state whatever the period.
      parameters:
        - name: class
          in: path
          required: true
          schema: {$ref: "#/components/schemas/ClassName"}
        - name: from
          in: query
          description: The first day. By default the period begins a month before now, whatever `until` says.
          schema: {type: string, format: date}
        - name: until
          in: query
          description: The last day, which is included. By default the period ends now.
          schema: {type: string, format: date}
      responses:
        "200":
          description: All rows of the period. A transfer that breaks is shorter than its `Content-Length`.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Table"}
        "400":
          description: "`bad-span`: `from` or `until` is wrong, or the period is too long."
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Error"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404":
          description: "`no-class`: there is no such class. `not-kept`: the county does not keep it."
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Error"}
        "503": {$ref: "#/components/responses/Unavailable"}

webhooks:
  push:
    post:
      operationId: receivePush
      summary: Receive the rows of one class and period
      description: |
        The county posts this to the `url` of its setting `regulator.push`, over HTTPS, and follows no redirect. A push replaces
        any earlier one with the same `county`, `class` and `from`, even a `final` one. Answer within two minutes and a second
        for each 64 KiB.
      security:
        - county: []
      parameters:
        - name: Idempotency-Key
          in: header
          required: true
          description: The SM3 digest of the body.
          schema: {type: string, pattern: "^[0-9a-f]{64}$"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Push"}
      responses:
        "2XX":
          description: Delivered. Without a receipt the push is repeated, and with an `error` it counts as refused.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Receipt"}
        "400": {$ref: "#/components/responses/Refused"}
        "409": {$ref: "#/components/responses/Refused"}
        "413": {$ref: "#/components/responses/Refused"}
        "422": {$ref: "#/components/responses/Refused"}
        default:
          description: The county tries again, every 30 seconds at the slowest.

components:
  securitySchemes:
    subscriber:
      type: mutualTLS
      description: The certificate that the county's security officer has registered under 外部订阅. It may be self-signed.
    county:
      type: mutualTLS
      description: The push's `cert`, or else the certificate of the node that leads, which the county CA has issued.

  responses:
    Refused:
      description: The county keeps the reason, and sends nothing again until an operator asks it to or the rows change.
      content:
        application/json:
          schema:
            type: object
            properties:
              error: {description: "The reason, as a text or as an object with a `message`."}
              message: {type: string}
    Forbidden:
      description: |
        `no-subscriber`: the certificate is not registered, or the subscription is not in force. `not-let`, or another
        code: the subscriber may not have the data.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}
    Unavailable:
      description: "`later`: the read failed. Try again."
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Error"}

  schemas:
    ClassName:
      type: string
      enum:
        - institutions
        - staff
        - subjects
        - diseases
        - records
        - prescriptions
        - medication
        - satisfaction
        - complaints
        - events
    ClassList:
      type: object
      required: [classes]
      properties:
        classes:
          type: array
          items: {$ref: "#/components/schemas/DataClass"}
    DataClass:
      type: object
      required: [class, title, kept, may]
      properties:
        class: {$ref: "#/components/schemas/ClassName"}
        title: {type: string, description: The name of the class in Chinese.}
        kept: {type: boolean, description: The county has such data.}
        may: {type: boolean, description: The subscriber may fetch it.}
    Table:
      type: object
      required: [title, columns, keys, count, unsynced, rows]
      properties:
        title: {type: string, description: The name of the class in Chinese.}
        columns:
          type: array
          description: The headings in Chinese.
          items: {type: string}
        keys:
          type: array
          description: |
            The stable key of each column, as the schemas named `…Row` list them. A key never changes or moves, and a later
            release may add columns at the end.
          items: {type: string}
        count: {type: integer, minimum: 0, description: The number of rows. There is no limit.}
        unsynced:
          type: array
          description: |
            The stations that may still hold records of the period, because they have not reported an empty backlog
            since its end. If it has not ended, those that lag by over 15 minutes.
          items: {type: string}
        rows:
          type: array
          description: Each row has one cell for each column. Numbers are strings too.
          items:
            type: array
            items: {type: string}
      examples:
        - {title: 诊疗病种, columns: [诊断代码, 人次], keys: [diagnosis_code, visit_count], count: 1, unsynced: [v02], rows: [[J06.9, "1"]]}
    Push:
      allOf:
        - $ref: "#/components/schemas/Table"
        - type: object
          required: [county, class, from, until, final, revision]
          properties:
            county: {type: string, description: The county's code at the regulator.}
            class: {$ref: "#/components/schemas/ClassName"}
            from: {type: string, format: date}
            until: {type: string, format: date, description: "The last day, which is included."}
            final: {type: boolean, description: The period has had its days to settle. It is still pushed again if it changes.}
            revision: {type: string, description: An opaque text that is new with each version.}
    Receipt:
      type: object
      required: [receipt]
      properties:
        receipt: {type: [string, number], minLength: 1, description: The county keeps its first 64 characters.}
    Error:
      type: object
      required: [code, words]
      properties:
        code: {type: string, description: A stable identifier of the error.}
        words: {type: string, description: An explanation in Chinese.}
      examples:
        - {code: no-subscriber, words: 这张证书没有登记}

    # The columns of each class, in order. Each schema describes a row that has been zipped with `keys`, and each title is the
    # heading in `columns`. Times are China time, as in 2030-01-07 09:30. An empty cell has no value.
    InstitutionRow:
      type: object
      x-classes: [institutions]
      properties:
        organisation_id: {type: string, title: 机构编号}
        name: {type: string, title: 名称}
        credential: {type: string, title: 证件, description: Its type in Chinese.}
        number: {type: string, title: 编号}
        practice_organisation_id: {type: string, title: 在哪家机构, description: Where a registration or approval holds.}
        valid_from: {type: string, title: 从, description: A day.}
        valid_until: {type: string, title: 到, description: The last day. Empty if it has no end.}
        status: {type: string, title: 状态, description: In Chinese. 未登记 marks the one row of a holder without any credential.}
    StaffRow:
      type: object
      x-classes: [staff]
      properties:
        staff_id: {type: string, title: 工号}
        name: {type: string, title: 名称}
        credential: {type: string, title: 证件, description: Its type in Chinese.}
        number: {type: string, title: 编号}
        practice_organisation_id: {type: string, title: 在哪家机构, description: Where a registration or approval holds.}
        valid_from: {type: string, title: 从, description: A day.}
        valid_until: {type: string, title: 到, description: The last day. Empty if it has no end.}
        status: {type: string, title: 状态, description: In Chinese. 未登记 marks the one row of a holder without any credential.}
    SubjectRow:
      type: object
      x-classes: [subjects]
      properties:
        organisation_id: {type: string, title: 机构编号}
        name: {type: string, title: 名称}
        subject_code: {type: string, title: 诊疗科目, description: Such as 03.04.}
        valid_from: {type: string, title: 从}
        valid_until: {type: string, title: 到}
    DiseaseRow:
      type: object
      x-classes: [diseases]
      properties:
        diagnosis_code: {type: string, title: 诊断代码, description: "ICD-10, or 没有填写."}
        visit_count: {type: string, title: 人次}
    RecordRow:
      type: object
      x-classes: [records]
      properties:
        record_id: {type: string, title: 病历编号}
        site: {type: string, title: 站点}
        doctor_id: {type: string, title: 医生工号}
        visited_at: {type: string, title: 就诊时间}
        first_visit: {type: string, title: 初诊, description: 是 or 否.}
        diagnosis_code: {type: string, title: 诊断代码, description: As the doctor entered it.}
        corrected_at: {type: string, title: 更正时间}
    PrescriptionRow:
      type: object
      x-classes: [prescriptions]
      properties:
        prescription_id: {type: string, title: 处方编号}
        site: {type: string, title: 站点}
        doctor_id: {type: string, title: 医生工号}
        signed_at: {type: string, title: 签名时间}
        pharmacist_id: {type: string, title: 审核药师工号}
        reviewed_at: {type: string, title: 审核时间}
        status: {type: string, title: 状态, description: "Of the review, in Chinese."}
        cancelled_at: {type: string, title: 作废时间}
        fulfilment: {type: string, title: 流转记录, description: "Dispensing before review, and the steps of a delivery."}
        lines_prescribed: {type: string, title: 开具项数}
        lines_stopped: {type: string, title: 停用项数}
        lines_dispensed: {type: string, title: 实发项数}
    MedicationRow:
      type: object
      x-classes: [medication]
      properties:
        medicine_id: {type: string, title: 药品编号}
        generic_name: {type: string, title: 通用名}
        strength: {type: string, title: 规格}
        dispense_count: {type: string, title: 发药次数}
        pack_quantity: {type: string, title: 盒数}
        pack_unit: {type: string, title: 单位}
        base_quantity: {type: string, title: 最小单位数量}
        base_unit: {type: string, title: 最小单位}
    SatisfactionRow:
      type: object
      x-classes: [satisfaction]
      properties:
        site: {type: string, title: 站点}
        month: {type: string, title: 月份, description: Such as 2030-01.}
        visit_count: {type: string, title: 就诊人次}
        response_count: {type: string, title: 评价人次}
        satisfied: {type: string, title: 满意}
        neutral: {type: string, title: 一般}
        dissatisfied: {type: string, title: 不满意}
    CaseRow:
      type: object
      x-classes: [complaints, events]
      properties:
        case_id: {type: string, title: 编号, description: A case has one row for each step.}
        category: {type: string, title: 哪一类}
        severity: {type: string, title: 严重程度}
        site: {type: string, title: 站点}
        reported_at: {type: string, title: 上报时间}
        people_affected: {type: string, title: 涉及人数}
        step: {type: string, title: 步骤}
        due_at: {type: string, title: 期限}
        done_at: {type: string, title: 办理时间}
