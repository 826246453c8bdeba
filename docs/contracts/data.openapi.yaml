openapi: 3.1.0
info:
  title: Xiangyi data API
  version: "1"
  description: |
    A regulator or another subscriber fetches a county's data, one class and period at a time. No class names a resident.
    The manual's page `reference/province.md` says how rows are counted.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: https://{address}
    variables:
      address:
        default: 127.0.0.1:7424
        description: The setting `outlet.data` of a county node.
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

components:
  securitySchemes:
    subscriber:
      type: mutualTLS
      description: The certificate that the county's security officer has registered under 外部订阅. It may be self-signed.

  responses:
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
      required: [title, columns, count, unsynced, rows]
      properties:
        title: {type: string, description: The name of the class in Chinese.}
        columns:
          type: array
          description: The headings in Chinese.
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
        - {title: 诊疗病种, columns: [诊断代码, 人次], count: 1, unsynced: [v02], rows: [[J06.9, "1"]]}
    Error:
      type: object
      required: [code, words]
      properties:
        code: {type: string, description: A stable identifier of the error.}
        words: {type: string, description: An explanation in Chinese.}
      examples:
        - {code: no-subscriber, words: 这张证书没有登记}
