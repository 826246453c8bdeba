openapi: 3.1.0
info:
  title: Xiangyi payment bridge
  version: "1"
  description: |
    The service that a hospital, bank or lender puts in front of its own system, and that a county calls. This contract
    is the project's own, and claims no compatibility with any insurance platform, bank or lender.

    Each operation is idempotent by `number`, or by `refund`. A response repeats the request's `number`, `refund` and
    `date`, unless it is a refusal. A `state` that is not listed here counts as an unknown outcome. Amounts are in fen.
    The manual's page `reference/payment.md` says how messages are signed.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
    description: The `url` that the county has configured for the method `insurance`, `ecny` or `credit`.
security:
  - signature: []
tags:
  - {name: payment, description: Every bridge has these operations.}
  - {name: insurance, description: Only an insurance bridge has this operation.}
  - {name: credit, description: Only a lender's bridge has these operations.}

paths:
  /create:
    post:
      operationId: create
      tags: [payment]
      summary: Open a trade
      description: With a `token`, it charges that credit line.
      parameters: &requestHeaders
        - $ref: "#/components/parameters/Merchant"
        - $ref: "#/components/parameters/Timestamp"
        - $ref: "#/components/parameters/Nonce"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Order"}
      responses:
        "200": {$ref: "#/components/responses/Checkout"}
        default: {$ref: "#/components/responses/Unknown"}

  /query:
    post:
      operationId: query
      tags: [payment]
      summary: Report the state of a trade
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ByNumber"}
      responses:
        "200": {$ref: "#/components/responses/Trade"}
        default: {$ref: "#/components/responses/Unknown"}

  /close:
    post:
      operationId: close
      tags: [payment]
      summary: End a trade that is not paid
      description: An unknown number becomes `closed`, so that a late `create` fails.
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ByNumber"}
      responses:
        "200": {$ref: "#/components/responses/Trade"}
        default: {$ref: "#/components/responses/Unknown"}

  /refund:
    post:
      operationId: refund
      tags: [payment]
      summary: Return part or all of a payment
      description: For insurance, it reverses the whole settlement.
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RefundOrder"}
      responses:
        "200": {$ref: "#/components/responses/Refund"}
        default: {$ref: "#/components/responses/Unknown"}

  /query-refund:
    post:
      operationId: queryRefund
      tags: [payment]
      summary: Report the state of a refund
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ByRefund"}
      responses:
        "200": {$ref: "#/components/responses/Refund"}
        default: {$ref: "#/components/responses/Unknown"}

  /bill:
    post:
      operationId: bill
      tags: [payment]
      summary: List a day's payments and refunds
      description: Until the bill exists, the answer is the refusal `NOT_READY`.
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ByDate"}
      responses:
        "200": {$ref: "#/components/responses/Bill"}
        default: {$ref: "#/components/responses/Unknown"}

  /pre-settle:
    post:
      operationId: preSettle
      tags: [insurance]
      summary: Estimate the split without moving money
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Order"}
      responses:
        "200": {$ref: "#/components/responses/Estimate"}
        default: {$ref: "#/components/responses/Unknown"}

  /authorize:
    post:
      operationId: authorize
      tags: [credit]
      summary: Open a credit line for the resident to accept
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/CreditApplication"}
      responses:
        "200": {$ref: "#/components/responses/CreditLine"}
        default: {$ref: "#/components/responses/Unknown"}

  /query-credit:
    post:
      operationId: queryCredit
      tags: [credit]
      summary: Report the state of a credit line
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ByNumber"}
      responses:
        "200": {$ref: "#/components/responses/CreditLine"}
        default: {$ref: "#/components/responses/Unknown"}

  /settle-credit:
    post:
      operationId: settleCredit
      tags: [credit]
      summary: End charging, so that the lender collects the total
      parameters: *requestHeaders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ByNumber"}
      responses:
        "200": {$ref: "#/components/responses/CreditLine"}
        default: {$ref: "#/components/responses/Unknown"}

webhooks:
  notification:
    post:
      operationId: notify
      tags: [payment]
      summary: Tell the county the result of a trade or refund
      description: The bridge posts this to the request's `notifyUrl`. The body may have 64 KiB.
      parameters:
        - $ref: "#/components/parameters/Timestamp"
        - $ref: "#/components/parameters/Nonce"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              anyOf:
                - $ref: "#/components/schemas/Refund"
                - $ref: "#/components/schemas/Trade"
      responses:
        "200": {description: The county has taken the result.}
        "401": {description: The signature or the timestamp is wrong.}
        default: {description: "Sign the notification anew, and repeat it until the status is 200."}

components:
  securitySchemes:
    signature:
      type: apiKey
      in: header
      name: Bridge-Signature
      description: Not a fixed key, but the sender's SM2 signature of this message, as DER in base64.

  parameters:
    Merchant:
      name: Bridge-Merchant
      in: header
      required: true
      description: The county's `merchantId`.
      schema: {type: string}
    Timestamp:
      name: Bridge-Timestamp
      in: header
      required: true
      schema: {$ref: "#/components/schemas/Timestamp"}
    Nonce:
      name: Bridge-Nonce
      in: header
      required: true
      description: A random text that is new for each message.
      schema: {type: string}

  responses:
    Unknown:
      description: Any other status, or no answer within 30 seconds, leaves the outcome unknown.
    Checkout:
      description: The opened trade, or a refusal.
      headers: &responseHeaders
        Bridge-Timestamp:
          required: true
          schema: {$ref: "#/components/schemas/Timestamp"}
        Bridge-Nonce:
          required: true
          description: The request's nonce.
          schema: {type: string}
        Bridge-Signature:
          required: true
          description: The bridge's SM2 signature of this response, as DER in base64.
          schema: {type: string}
      content:
        application/json:
          schema:
            anyOf:
              - $ref: "#/components/schemas/Refusal"
              - $ref: "#/components/schemas/Checkout"
    Trade:
      description: The trade, or a refusal.
      headers: *responseHeaders
      content:
        application/json:
          schema:
            anyOf:
              - $ref: "#/components/schemas/Refusal"
              - $ref: "#/components/schemas/Trade"
    Refund:
      description: The refund, or a refusal.
      headers: *responseHeaders
      content:
        application/json:
          schema:
            anyOf:
              - $ref: "#/components/schemas/Refusal"
              - $ref: "#/components/schemas/Refund"
    Bill:
      description: The bill, or a refusal.
      headers: *responseHeaders
      content:
        application/json:
          schema:
            anyOf:
              - $ref: "#/components/schemas/Refusal"
              - $ref: "#/components/schemas/Bill"
    Estimate:
      description: The estimate, or a refusal.
      headers: *responseHeaders
      content:
        application/json:
          schema:
            anyOf:
              - $ref: "#/components/schemas/Refusal"
              - $ref: "#/components/schemas/Estimate"
    CreditLine:
      description: The credit line, or a refusal.
      headers: *responseHeaders
      content:
        application/json:
          schema:
            anyOf:
              - $ref: "#/components/schemas/Refusal"
              - $ref: "#/components/schemas/CreditLine"

  schemas:
    Timestamp: {type: integer, format: int64, description: "Unix seconds, within 5 minutes of the receiver's clock."}
    Number:
      type: string
      pattern: ^[0-9A-Za-z]{8,32}$
      description: The county's number of a trade, refund or credit line. It is never reused.
    Reference: {type: string, description: The bridge's own number of a payment or refund.}
    Fen: {type: integer, format: int64, minimum: 0}
    PositiveFen: {type: integer, format: int64, minimum: 1}
    Time: {type: string, format: date-time}
    Date: {type: string, format: date, description: A day in China time.}
    Refusal:
      type: object
      description: The bridge has definitely not acted.
      required: [refusal]
      properties:
        refusal: {type: string, minLength: 1, description: A code of the bridge's choice.}
        reason: {type: string}

    ByNumber:
      type: object
      required: [number]
      properties:
        number: {$ref: "#/components/schemas/Number"}
    Order:
      type: object
      description: Only an insurance bridge gets `payer`, `visit` and `items`.
      required: [number, fen, subject, expires, notifyUrl]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        fen: {$ref: "#/components/schemas/PositiveFen"}
        subject: {type: string, description: It is shown to the payer.}
        expires: {$ref: "#/components/schemas/Time", description: The bridge takes no money after this time.}
        notifyUrl: {type: string, description: Where the bridge posts notifications.}
        returnUrl: {type: string, description: Where the payer's browser goes afterwards.}
        token: {type: string, description: The token of the credit line to charge.}
        payer: {$ref: "#/components/schemas/Payer"}
        visit: {$ref: "#/components/schemas/Visit"}
        items:
          type: array
          description: Their amounts add up to `fen`.
          items: {$ref: "#/components/schemas/Item"}
    Checkout:
      type: object
      required: [number]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        url:
          type: string
          description: Where the payer is identified and confirms. It is required unless the request has a `token`.
    Trade:
      type: object
      description: A paid trade has `reference`, `fen` and `at`. For insurance it also has the final `split`.
      required: [number, state]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        state:
          type: string
          enum: [not-found, pending, closed, paid]
          description: A trade stays `paid` after a refund.
        reference: {$ref: "#/components/schemas/Reference"}
        fen: {$ref: "#/components/schemas/Fen"}
        at: {$ref: "#/components/schemas/Time"}
        split: {$ref: "#/components/schemas/Split"}
      if:
        properties:
          state: {const: paid}
      then:
        required: [reference, fen, at]
        properties:
          reference: {minLength: 1}
          fen: {minimum: 1}

    ByRefund:
      type: object
      required: [number, refund]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        refund: {$ref: "#/components/schemas/Number"}
    RefundOrder:
      type: object
      required: [number, refund, fen, notifyUrl]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        refund: {$ref: "#/components/schemas/Number"}
        fen: {$ref: "#/components/schemas/PositiveFen", description: For insurance it is `fund` + `account`.}
        reason: {type: string, description: It is shown to the payer.}
        notifyUrl: {type: string, description: Where the bridge posts notifications.}
    Refund:
      type: object
      required: [number, refund, state]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        refund: {$ref: "#/components/schemas/Number"}
        state:
          type: string
          enum: [not-found, pending, done, failed, abnormal]
          description: |
            `failed` means that the merchant still has the money, and `abnormal` that it left but did not arrive.
            Only `query-refund` answers `not-found`.
        reference: {$ref: "#/components/schemas/Reference"}
        fen: {$ref: "#/components/schemas/Fen"}
        at: {$ref: "#/components/schemas/Time"}

    ByDate:
      type: object
      required: [date]
      properties:
        date: {$ref: "#/components/schemas/Date"}
    Bill:
      type: object
      required: [date, lines]
      properties:
        date: {$ref: "#/components/schemas/Date"}
        lines:
          type: array
          items: {$ref: "#/components/schemas/BillLine"}
    BillLine:
      type: object
      description: A payment, or a refund if it has `refund`.
      required: [number, reference, fen, at]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        refund: {$ref: "#/components/schemas/Number"}
        reference: {$ref: "#/components/schemas/Reference"}
        fen: {$ref: "#/components/schemas/PositiveFen", description: For insurance it is `fund` + `account`.}
        at: {$ref: "#/components/schemas/Time"}

    Payer:
      type: object
      required: [name, idNumber]
      properties:
        name: {type: string}
        idNumber: {type: string}
    Visit:
      type: object
      description: A bill without a visit note, such as a booking's, has only `institution`.
      properties:
        id: {type: string}
        at: {$ref: "#/components/schemas/Time"}
        institution: {$ref: "#/components/schemas/Coded"}
        doctor: {$ref: "#/components/schemas/Coded"}
        cover:
          $ref: "#/components/schemas/Coded"
          description: The patient's chronic cover (两病, 门特) to claim under. It is absent for general outpatient cover.
        diagnoses:
          type: array
          description: The main diagnosis comes first.
          items: {$ref: "#/components/schemas/Coded"}
    Coded:
      type: object
      required: [name]
      properties:
        code:
          type: string
          description: ICD-10 for a diagnosis. Otherwise the national insurance code, which is absent while it is unmapped.
        name: {type: string}
    Item:
      type: object
      required: [code, name, quantity, fen]
      properties:
        code: {type: string, description: The county's code.}
        nationalCode: {type: string, description: It is absent while the item is unmapped.}
        name: {type: string}
        quantity: {type: integer, minimum: 0}
        pieces: {type: integer, description: A split pack adds `pieces` / `perPack` to `quantity`.}
        perPack: {type: integer}
        fen: {$ref: "#/components/schemas/Fen", description: The amount of the whole line.}
    Estimate:
      type: object
      required: [number, split]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        split: {$ref: "#/components/schemas/Split"}
    Split:
      type: object
      description: The shares must add up to the trade's `fen`.
      required: [fund, account, cash]
      properties:
        fund: {$ref: "#/components/schemas/Fen", description: The pooled fund pays this.}
        account: {$ref: "#/components/schemas/Fen", description: The personal account pays this.}
        cash: {$ref: "#/components/schemas/Fen", description: The county collects this by another method.}
        institution: {$ref: "#/components/schemas/Fen", description: The institution bears this.}

    CreditApplication:
      type: object
      required: [number, payer, fen]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        payer: {$ref: "#/components/schemas/Payer"}
        fen: {$ref: "#/components/schemas/PositiveFen", description: The limit that the resident asks for.}
        returnUrl: {type: string, description: Where the payer's browser goes afterwards.}
    CreditLine:
      type: object
      required: [number, state]
      properties:
        number: {$ref: "#/components/schemas/Number"}
        state: {type: string, enum: [pending, open, declined, due, overdue, repaid]}
        fen: {$ref: "#/components/schemas/Fen", description: The limit.}
        usedFen: {$ref: "#/components/schemas/Fen"}
        url: {type: string, description: Where the resident accepts or repays.}
        token: {type: string, description: It is present while the line is open.}
        due: {$ref: "#/components/schemas/Time"}
