openapi: 3.0.3
info:
  title: Anywhere
  version: '1'
  description: Managed open-source services on any Kubernetes cluster.
paths:
  /api/v1/account/:
    get:
      operationId: account_show
      description: Return the person and their organizations.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Me'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: account_change
      description: Change the person's name or time zone; omitted fields keep their
        values.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AccountRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Me'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/password/:
    post:
      operationId: account_change_password
      description: Change the password; this revokes all tokens and ends other sessions.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PasswordRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/security/:
    get:
      operationId: account_security
      description: Return the person's second factors, and the identity providers
        of the portal and their organizations.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AccountSecurity'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/security/factors/:
    post:
      operationId: account_add_factor
      description: Add a factor or replace the recovery codes. The first factor ends
        the person's other sessions.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewFactorRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewFactor'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/security/factors/{number}/:
    delete:
      operationId: account_remove_factor
      description: Remove the factor.
      parameters:
      - in: path
        name: number
        schema:
          type: integer
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/security/setup/:
    post:
      operationId: account_set_up_factor
      description: Return a key for an authenticator app, or the options for `navigator.credentials.create`.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FactorSetupRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FactorSetup'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/tokens/:
    get:
      operationId: tokens_list
      description: Return a page of tokens, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TokenPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: tokens_create
      description: Create and return a token.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TokenRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewToken'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/account/tokens/{id}/:
    get:
      operationId: tokens_show
      description: Return the token's name and timestamps.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Token'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: tokens_delete
      description: Delete the token.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/audit/:
    get:
      operationId: admin_audit_list
      description: Return a page of entries, newest first.
      parameters:
      - in: query
        name: action
        schema:
          type: array
          items:
            type: string
        description: What was done, such as `service.install`. May be repeated.
      - in: query
        name: actor
        schema:
          type: array
          items:
            type: string
        description: E-mail address of the actor. May be repeated.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: q
        schema:
          type: array
          items:
            type: string
        description: Words that must all occur in the actor, action, target name or
          detail. May be repeated.
      - in: query
        name: since
        schema:
          type: string
        description: Only entries from this time on, such as `2030-01-31T08:00:00Z`.
      - in: query
        name: subject
        schema:
          type: array
          items:
            type: string
        description: Kind of the target, such as `service`. May be repeated.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuditPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/audit/export/:
    get:
      operationId: admin_audit_export
      description: Return all matching entries as JSON Lines, oldest first.
      parameters:
      - in: query
        name: action
        schema:
          type: array
          items:
            type: string
        description: What was done, such as `service.install`. May be repeated.
      - in: query
        name: actor
        schema:
          type: array
          items:
            type: string
        description: E-mail address of the actor. May be repeated.
      - in: query
        name: q
        schema:
          type: array
          items:
            type: string
        description: Words that must all occur in the actor, action, target name or
          detail. May be repeated.
      - in: query
        name: since
        schema:
          type: string
        description: Only entries from this time on, such as `2030-01-31T08:00:00Z`.
      - in: query
        name: subject
        schema:
          type: array
          items:
            type: string
        description: Kind of the target, such as `service`. May be repeated.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/x-ndjson:
              schema:
                type: string
          description: One entry per line, as in the list.
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/authentication/:
    get:
      operationId: admin_authentication_show
      description: Return the provider, the mappings, the requirements and the last
        test.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignOnSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: admin_authentication_change
      description: Change the settings; omitted fields keep their values.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PortalSignOnRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignOnSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/authentication/recover/:
    post:
      operationId: admin_authentication_recover
      description: Remove another person's second factors, or stop requiring single
        sign-on in an organization.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignInRecoveryRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/mail/:
    get:
      operationId: admin_mail_show
      description: Return the mail server, if there is one.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalMail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: admin_mail_set
      description: Set the mail server; no restart is needed.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MailServerRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalMail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: admin_mail_remove
      description: Remove the mail server.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/mail/test/:
    post:
      operationId: admin_mail_test
      description: Send a mail now; a refusal has the server's reason.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MailTestRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/organizations/:
    get:
      operationId: admin_organizations_list
      description: Return a page of organizations, by slug.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: q
        schema:
          type: string
        description: A part of the name, address or slug.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalOrganizationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/organizations/{org}/:
    get:
      operationId: admin_organizations_show
      description: Return the organization with its owners.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalOrganization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: admin_organizations_delete
      description: Delete an empty organization.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/organizations/{org}/owner/:
    post:
      operationId: admin_organizations_appoint_owner
      description: Make a person the owner; refused while the organization has an
        active one.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AppointOwnerRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalOrganization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/people/:
    get:
      operationId: admin_people_list
      description: Return a page of people, by address.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: q
        schema:
          type: string
        description: A part of the name, address or slug.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalPersonPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/people/{id}/:
    get:
      operationId: admin_people_show
      description: Return the account.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalPerson'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: admin_people_change
      description: Disable or enable the account, confirm its address, or set whether
        it is an administrator.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangePersonRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalPerson'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/people/{id}/lift-limits/:
    post:
      operationId: admin_people_lift_limits
      description: Lift the limits of the person, and of the organizations that they
        own.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalPerson'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/people/{id}/reset-link/:
    post:
      operationId: admin_people_reset_link
      description: Return a one-time link to pass on to the person. Their password
        works until they use it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ResetLink'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/sign-up/:
    get:
      operationId: admin_sign_up_show
      description: Return the settings with their obstacles, the limits and the pending
        invitations.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignUpSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: admin_sign_up_change
      description: Change the settings. Sign-up cannot be turned on while there is
        an obstacle.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignUpSettingsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignUpSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/sign-up/invite/:
    post:
      operationId: admin_sign_up_invite
      description: Return a one-time link to pass on; with a mail server, the person
        also gets one by mail.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewAddressRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignUpInvitation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/admin/sign-up/withdraw/:
    post:
      operationId: admin_sign_up_withdraw
      description: Withdraw the invitation; its links stop working.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewAddressRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/alerts/{id}/:
    get:
      operationId: alerts_show
      description: Return the alert with its notifications.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlertDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/alerts/{id}/acknowledge/:
    post:
      operationId: alerts_acknowledge
      description: Acknowledge or unacknowledge the alert. Acknowledging stops reminders;
        "resolved" is still sent.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AcknowledgeRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlertDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/device/:
    post:
      operationId: devices_begin
      description: Start a sign-in.
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeviceLoginRequest'
        required: true
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeviceLogin'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/device/review/:
    post:
      operationId: devices_review
      description: Look up, approve or deny a sign-in. Approving gives the program
        a token with your permissions.
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeviceReviewRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeviceReview'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/device/token/:
    post:
      operationId: devices_token
      description: Return the token once the sign-in is approved; 204 while it waits,
        404 when it was denied or has expired.
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeviceCodeRequest'
        required: true
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewToken'
          description: ''
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/invitation/accept/:
    post:
      operationId: invitations_accept_link
      description: Join the organization, as the signed-in account with the invited
        address or as a new account.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AcceptLinkRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OwnOrganization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/invitation/inspect/:
    post:
      operationId: invitations_inspect_link
      description: Return the invitation; the link stays valid.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/LinkSecretRequest'
        required: true
      security:
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LinkedInvitation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/job/:
    post:
      operationId: tokens_sign_in_job
      description: Exchange a trusted CI job's OIDC token for a token of a service
        account that lasts 15 minutes.
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/JobSignInRequest'
        required: true
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewScopedToken'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/passkey-challenge/:
    post:
      operationId: session_challenge
      description: Return the options for `navigator.credentials.get`.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FactorSetup'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/password-reset/:
    post:
      operationId: password_reset_request
      description: Mail a link if the address has an account.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ResetMailRequest'
        required: true
      security:
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ResetMail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/password-reset/confirm/:
    post:
      operationId: password_reset_confirm
      description: Set the password; this revokes the account's tokens and ends its
        sessions.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ResetPasswordRequest'
        required: true
      security:
      - {}
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/session/:
    get:
      operationId: session_show
      description: Return the signed-in user, if any.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Session'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: session_sign_in
      description: Sign in by e-mail and password; after `auth.second_factor_needed`,
        go on at `auth/sign-in/`.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignInRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Session'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: session_sign_out
      description: Sign out, or abandon a sign-in.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/sign-in/:
    get:
      operationId: session_steps
      description: Return the portal's provider, and what the sign-in waits for.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignInSteps'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: session_send_factor
      description: Finish the sign-in with a code or a passkey, or sign in with a
        passkey alone.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FactorProofRequest'
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Session'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/sign-up/:
    get:
      operationId: sign_up_options
      description: Return whether visitors can sign up and read the catalogue.
      tags:
      - accounts
      security:
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VisitorOptions'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: sign_up_request
      description: Mail a link. The response is the same for an address that has an
        account.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignUpRequest'
        required: true
      security:
      - {}
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/sign-up/complete/:
    post:
      operationId: sign_up_complete
      description: Create the account, and return the organization that it owns.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CompleteSignUpRequest'
        required: true
      security:
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OrganizationName'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/sign-up/inspect/:
    post:
      operationId: sign_up_inspect
      description: Return the link's address; the link stays valid.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/LinkSecretRequest'
        required: true
      security:
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignUpLink'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/sso/:
    post:
      operationId: session_start_sso
      description: Return the URL of the provider's sign-in page, which this browser
        has to open within ten minutes.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignOnStartRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      - {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignOnStart'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/auth/tokens/:
    post:
      operationId: tokens_sign_in
      description: Create and return a token.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SignInTokenRequest'
        required: true
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewToken'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/downloads/:
    get:
      operationId: catalog_downloads
      description: Return the images, Python packages and jars that the newest versions
        of packages fetch.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
          format: uuid
        description: The cluster whose image mirror is the `target`.
      - in: query
        name: package
        schema:
          type: array
          items:
            type: string
        description: By default all bundled packages.
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Downloads'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/:
    get:
      operationId: packages_list
      description: |-
        Return a page of packages that match the search words and filters.

        Grouped results are ordered by relevance unless `sort` is given. Without search words, your organizations'
        packages and curated ones come first, by their `rank`; then the rest by installs, and deprecated ones last.
      parameters:
      - in: query
        name: badge
        schema:
          type: array
          items:
            type: string
            enum:
            - curated
            - deprecated
            - signed
            - verified
        description: Can be repeated.
      - in: query
        name: category
        schema:
          type: string
          enum:
          - caches
          - cluster-tools
          - compute
          - databases
          - developer-tools
          - machine-learning
          - networking
          - observability
          - other
          - security
          - storage
          - streaming
          - web
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: grouped
        schema:
          type: boolean
        description: One card for all packages of a name, with the number of providers.
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: name
        schema:
          type: string
        description: Only packages with exactly this name, from any provider.
      - in: query
        name: q
        schema:
          type: string
        description: Words to search for; typos are tolerated.
      - in: query
        name: sort
        schema:
          type: string
          enum:
          - name
          - newest
          - popular
          - relevance
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageCardPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/:
    get:
      operationId: packages_show
      description: Return the package with its newest version, or with the requested
        version.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: query
        name: organization
        schema:
          type: string
        description: Resolve the name as an install in this one does.
      - in: query
        name: version
        schema:
          type: string
        description: The newest when left out.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Package'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/approve/:
    post:
      operationId: packages_approve
      description: List the package for everybody; for administrators of the portal.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Listing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/channels/:
    get:
      operationId: packages_channels
      description: Return a page of channels with the versions they point to.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseChannelPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: packages_move_channel
      description: Create or move a channel. Services that follow the channel are
        offered its version. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MoveChannelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseChannel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/channels/{channel}/:
    get:
      operationId: packages_show_channel
      description: Return the channel with the version it points to.
      parameters:
      - in: path
        name: channel
        schema:
          type: string
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseChannel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: packages_remove_channel
      description: Remove a channel; its version stays. Requires an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: channel
        schema:
          type: string
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/decline/:
    post:
      operationId: packages_decline
      description: Decline a listing request, or remove a public package's listing;
        for administrators of the portal.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeclineRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Listing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/icon/:
    get:
      operationId: packages_icon
      description: Return the icon as an SVG, sandboxed by a Content-Security-Policy
        header.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: query
        name: v
        schema:
          type: string
        description: Any value; a new one bypasses caches.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            image/svg+xml:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/organizations/:
    get:
      operationId: packages_shares
      description: Return a page of organizations, most recently added first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageSharePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: packages_share_with
      description: Offer the package to another organization, which has to accept
        it. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ShareRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/organizations/{org}/:
    get:
      operationId: packages_show_share
      description: Return when the package was shared with the organization, and its
        answer.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: packages_end_share
      description: Stop sharing the package with the organization. Its installed services
        stay.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/release-notes/:
    get:
      operationId: packages_release_notes
      description: Return the release notes of the versions that an upgrade goes through,
        newest first, at most 50.
      parameters:
      - in: query
        name: after
        schema:
          type: string
        description: 'The installed version. Default: no lower bound.'
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: query
        name: until
        schema:
          type: string
        description: 'The version to upgrade to. Default: the newest.'
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseNotesList'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/share/:
    post:
      operationId: packages_share
      description: Ask the portal's administrators to list the package for everybody.
        Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Listing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/versions/{version}/:
    get:
      operationId: packages_show_version
      description: Return the version as its publisher sees it.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Described'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: packages_describe_version
      description: List, deprecate or withdraw a version, or set its security notice
        or release notes. Requires an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DescribeVersionRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Described'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/versions/{version}/corrections/:
    get:
      operationId: packages_corrections
      description: Return the card, install form and Connect page as users see them,
        with the corrections in effect.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Corrections'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: packages_preview_corrections
      description: Preview the card, install form and Connect page with these corrections;
        nothing is saved.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CorrectionsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Corrections'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: packages_correct
      description: Replace all corrections for this version and later ones. Requires
        an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CorrectionsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Corrections'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/packages/{name}/versions/{version}/form/:
    get:
      operationId: packages_form
      description: Return the schema, the values with their comments, the plans, and
        the paths of secret values.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Form'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/public/:
    get:
      operationId: public_packages_list
      description: Return a page of packages by title, or one package with its plans
        and prices.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: package
        schema:
          type: string
        description: One package, as `provider/name`.
      - in: query
        name: q
        schema:
          type: string
        description: A part of the name, title or summary.
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PublicPackagePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/public/icon/:
    get:
      operationId: public_packages_icon
      description: Return a sandboxed SVG; a placeholder for a package that is unknown
        or not public.
      parameters:
      - in: query
        name: package
        schema:
          type: string
        description: One package, as `provider/name`.
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            image/svg+xml:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/publishers/:
    get:
      operationId: providers_publishers
      description: Return a page of the providers of all organizations; for administrators
        of the portal.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: q
        schema:
          type: string
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VerificationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/requests/:
    get:
      operationId: packages_requests
      description: Return a page of packages to be approved for everybody; for administrators
        of the portal.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ListingPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/shares/{id}/:
    get:
      operationId: package_shares_show
      description: Return the share and its answer.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceivedShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/shares/{id}/accept/:
    post:
      operationId: package_shares_accept
      description: Add the package to the organization's catalogue. Requires an owner
        of the recipient.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceivedShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/catalog/shares/{id}/decline/:
    post:
      operationId: package_shares_decline
      description: Decline the share, also an accepted one. Installed services stay.
        Requires an owner of the recipient.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceivedShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/channels/{id}/:
    get:
      operationId: channels_show
      description: Return the channel.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Channel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: channels_change
      description: Update the channel; omitted fields keep their values.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChannelChangeRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Channel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: channels_delete
      description: Delete the channel and its pending notifications.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/channels/{id}/test/:
    post:
      operationId: channels_test
      description: Send a test message now and return whether it was delivered.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Delivered'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/:
    get:
      operationId: clusters_show
      description: Return the cluster with its last inventory.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Cluster'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: clusters_rename
      description: Rename the cluster, or set its log store, its domains or its mirrors.
        Existing services do not change.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RenameRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Cluster'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: clusters_remove
      description: Remove the cluster and delete the portal's account in it; nothing
        is uninstalled.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: query
        name: forget
        schema:
          type: boolean
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/approval-rule/:
    post:
      operationId: approvals_set_rule
      description: Set the cluster's `needs_approval`. Turning it off needs approval
        too.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - approvals
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ApprovalRuleRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/automation/:
    get:
      operationId: clusters_automation
      description: Return whether they are paused.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AutomationSwitch'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: clusters_pause_automation
      description: Pause or continue them. Running operations, and autoscalers in
        the cluster, go on.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PauseRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AutomationSwitch'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/credential/:
    post:
      operationId: clusters_replace_credential
      description: 'Replace the credential: create the portal''s account with another
        kubeconfig.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/KubeconfigRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/monitoring/:
    get:
      operationId: clusters_monitoring
      description: Return whether the cluster has a Prometheus, and whether it can
        be queried.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Monitoring'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: clusters_monitoring_set
      description: Install the package `monitoring`, or use an existing Prometheus,
        which is checked immediately.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MonitoringRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Monitoring'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: clusters_monitoring_forget
      description: 'Stop using the configured Prometheus. An installed package stays:
        uninstall it like any other service.'
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Monitoring'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/options/:
    get:
      operationId: clusters_options
      description: Return namespaces, storage classes and ingress classes of the last
        inventory.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Options'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/practice/:
    get:
      operationId: clusters_practice_settings
      description: Return the settings.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PracticeSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: clusters_practice_configure
      description: Start or stop a simulated failure, or set the speed of the practice
        cluster.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PracticeSettingsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PracticeSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/refresh/:
    post:
      operationId: clusters_refresh
      description: Read the cluster inventory.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/releases/:
    get:
      operationId: clusters_releases
      description: Return the Helm releases that no portal manages, read live from
        the cluster.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: other_portals
        schema:
          type: boolean
        description: Also those that another portal manages.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FoundReleases'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/releases/adopt/:
    post:
      operationId: clusters_adopt_release
      description: Adopt a Helm release as a service. Nothing restarts; the operation's
        result has the id of the service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AdoptRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/clusters/{id}/verify/:
    post:
      operationId: clusters_verify
      description: |-
        Return the operation that installs, probes, backs up, restores and removes each package.

        Its result has the `report`, also when it has failed. That of conformance tests also has `conformance`, with the
        checks of each package, and that of a soak test has `soak`, with the seed and the steps.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/VerifyClusterRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/:
    get:
      operationId: environments_get
      description: Return the environment with its services and their bindings.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: environments_set_cluster
      description: 'Change the environment''s cluster. Its services are not moved:
        move each of them first.'
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - projects
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EnvironmentClusterRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: environments_forget
      description: Delete the environment. Its services keep running.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/accept-credentials/:
    post:
      operationId: environments_accept_credentials
      description: Return the operation that starts the workers and release commands
        that are paused in the copy.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - environments
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/copy/:
    post:
      operationId: environments_copy
      description: Copy the environment with smaller plans, new passwords and its
        own URLs, and return the plan.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - environments
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CopyEnvironmentRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentCopy'
          description: ''
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentCopy'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/previews/:
    get:
      operationId: previews_get
      description: Return the settings and the pull requests. Who is limited to one
        place gets no pull requests.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - previews
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Previews'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: previews_set
      description: Turn previews on or off. They are then made in the caller's name.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - previews
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PreviewSettingsRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Previews'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/previews/secret/:
    post:
      operationId: previews_webhook_secret
      description: Return the secret, and write an audit entry.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - previews
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PushSecretRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PushSecret'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/previews/webhook/:
    post:
      operationId: previews_webhook
      description: Record a pull request of GitHub, GitLab or Gitea, with the header
        X-Hub-Signature-256 or X-Gitlab-Token.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - previews
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PreviewReceipt'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/promote/:
    post:
      operationId: environments_promote
      description: Deploy the very images that run here to the apps of the same names
        in another environment.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - environments
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PromoteEnvironmentRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentPromotion'
          description: ''
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentPromotion'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/environments/{id}/remove/:
    post:
      operationId: environments_remove
      description: Return the operation that uninstalls the services in its namespace,
        and deletes their data and itself.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - environments
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RemoveEnvironmentRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/invitations/:
    get:
      operationId: invitations_list
      description: Return a page of the invitations the person can answer, newest
        first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/InvitationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/invitations/{id}/:
    get:
      operationId: invitations_show
      description: Return the invitation with its organization and role.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Invitation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/invitations/{id}/accept/:
    post:
      operationId: invitations_accept
      description: Become a member; return the organization with the person's role.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OwnOrganization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/invitations/{id}/decline/:
    post:
      operationId: invitations_decline
      description: Delete the invitation; the person does not become a member.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/mutes/{id}/:
    get:
      operationId: mutes_show
      description: Return the mute.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Mute'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: mutes_delete
      description: End the mute.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/operations/{id}/:
    get:
      operationId: operations_show
      description: Return the operation as it is now.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - operations
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/operations/{id}/cancel/:
    post:
      operationId: operations_cancel
      description: Cancel the operation, or ask it to stop if it is running; 409 if
        it has already ended.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - operations
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/operations/{id}/events/:
    get:
      operationId: operations_events
      description: |
        Return the events of an operation after `after`.

        With `Accept: application/json` this is a page of those that are there. With `Accept: text/event-stream`, also when the
        header is left out, it is a stream of server-sent events that stays open. Each has its `seq` as `id`, its kind as
        `event` (`state`, `step`, `workload`, `log`, `done`) and, as `data`, the JSON that the page has in `results`. The last
        event is `end`. A client whose connection was cut asks again with the last `id` in the header `Last-Event-ID`.
      parameters:
      - in: query
        name: after
        schema:
          type: integer
        description: The `seq` of the last event received.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: limit
        schema:
          type: integer
        description: The maximum number of events per page, 500 by default; a stream
          has no limit.
      tags:
      - operations
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OperationStory'
            text/event-stream:
              schema:
                $ref: '#/components/schemas/OperationMessage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/:
    get:
      operationId: organizations_list
      description: Return a page of organizations.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OrganizationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: organizations_create
      description: Create an organization that the current user owns.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/OrganizationRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Organization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/:
    get:
      operationId: organizations_show
      description: Return the organization.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Organization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: organizations_change
      description: Change the organization's name, who may open consoles, or whether
        an approval takes two people.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangeOrganizationRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Organization'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: organizations_delete
      description: Delete an empty organization with its settings and history.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/alerts/:
    get:
      operationId: alerts_list
      description: 'Return a page of alerts: the open ones first, then newest first.'
      parameters:
      - in: query
        name: cluster
        schema:
          type: array
          items:
            type: string
        description: An id. May be repeated.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: service
        schema:
          type: array
          items:
            type: string
        description: An id. May be repeated.
      - in: query
        name: severity
        schema:
          type: array
          items:
            type: string
            enum:
            - critical
            - info
            - warning
        description: May be repeated.
      - in: query
        name: state
        schema:
          type: string
          enum:
          - open
          - resolved
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlertPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/alerts/received/:
    post:
      operationId: alerts_receive
      description: |-
        Receive firing and resolved alerts.

        Alertmanager resends a message after its `group_interval` on a 4xx response, and at once on a 5xx response.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - alerts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ReceivedAlertsRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/apply/:
    post:
      operationId: sets_apply
      description: Make services match the files. The status is 200 for a dry run,
        and when there is nothing to do.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sets
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ApplySetRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SetPlan'
          description: ''
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SetPlan'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/approvals/:
    get:
      operationId: approvals_list
      description: Return a page of requests, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: state
        schema:
          type: string
          enum:
          - approved
          - expired
          - outdated
          - rejected
          - waiting
          - withdrawn
      tags:
      - approvals
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HeldRequestPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/approvals/{id}/:
    get:
      operationId: approvals_show
      description: Return the request with its plan.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - approvals
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HeldRequest'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/approvals/{id}/approve/:
    post:
      operationId: approvals_approve
      description: Approve and run somebody else's request in their name, if it still
        does what its plan says.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - approvals
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ApprovalDecisionRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HeldRequest'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/approvals/{id}/reject/:
    post:
      operationId: approvals_reject
      description: Reject a request, or withdraw your own.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - approvals
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ApprovalDecisionRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HeldRequest'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/attention/:
    get:
      operationId: attention_list
      description: Return what needs attention across all services. An item disappears
        when its cause is resolved.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AttentionList'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/attention/dismissals/:
    post:
      operationId: attention_dismiss
      description: Take a gap in protection or a failed operation off the list, for
        everybody.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DismissalRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: attention_show_dismissed
      description: Put all dismissed items back.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/audit/:
    get:
      operationId: audit_list
      description: Return a page of entries, newest first.
      parameters:
      - in: query
        name: action
        schema:
          type: array
          items:
            type: string
        description: What was done, such as `service.install`. May be repeated.
      - in: query
        name: actor
        schema:
          type: array
          items:
            type: string
        description: E-mail address of the actor. May be repeated.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: q
        schema:
          type: array
          items:
            type: string
        description: Words that must all occur in the actor, action, target name or
          detail. May be repeated.
      - in: query
        name: since
        schema:
          type: string
        description: Only entries from this time on, such as `2030-01-31T08:00:00Z`.
      - in: query
        name: subject
        schema:
          type: array
          items:
            type: string
        description: Kind of the target, such as `service`. May be repeated.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AuditPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/audit/export/:
    get:
      operationId: audit_export
      description: Return all matching entries as JSON Lines, oldest first.
      parameters:
      - in: query
        name: action
        schema:
          type: array
          items:
            type: string
        description: What was done, such as `service.install`. May be repeated.
      - in: query
        name: actor
        schema:
          type: array
          items:
            type: string
        description: E-mail address of the actor. May be repeated.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: q
        schema:
          type: array
          items:
            type: string
        description: Words that must all occur in the actor, action, target name or
          detail. May be repeated.
      - in: query
        name: since
        schema:
          type: string
        description: Only entries from this time on, such as `2030-01-31T08:00:00Z`.
      - in: query
        name: subject
        schema:
          type: array
          items:
            type: string
        description: Kind of the target, such as `service`. May be repeated.
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/x-ndjson:
              schema:
                type: string
          description: One entry per line, as in the list.
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/authentication/:
    get:
      operationId: authentication_show
      description: Return the provider, the mappings, the requirements and the last
        test.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignOnSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: authentication_change
      description: Change the settings; omitted fields keep their values.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/OrganizationSignOnRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignOnSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/automation/:
    get:
      operationId: organizations_automation
      description: Return whether they are paused.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - policies
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AutomationSwitch'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: organizations_pause_automation
      description: Pause or continue them. Running operations, and autoscalers in
        the clusters, go on.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - policies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PauseRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AutomationSwitch'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/backup-storage/:
    get:
      operationId: backups_storage
      description: Return the bucket, without its keys.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - backups
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupStorage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: backups_set_storage
      description: Set the bucket, untried. Services with volumes that are installed
        from now on are backed up to it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/BackupStorageRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupStorage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/backup-storage/recovery/:
    post:
      operationId: backups_recover
      description: |-
        Return the operation that sets the storage with its key, and lists its services as uninstalled ones.

        Its result has their names as `recovered`, and a sentence for each that was left out as `left`.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RecoverBackupsRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/backup-storage/recovery-key/:
    post:
      operationId: backups_recovery_key
      description: Return the recovery key, and write an audit entry.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RecoveryKey'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/backup-storage/trial/:
    post:
      operationId: backups_try_storage
      description: |-
        Return the operation that writes, reads, deletes and lists from a cluster, and then sets the bucket.

        Its result has the name of that cluster as `checked_from`, which is empty if no cluster could try it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TryBackupStorageRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/backups/:
    get:
      operationId: backups_overview
      description: Return a page of the services that have volumes or backups, also
        uninstalled ones, by name.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupSummaryPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/build-plan/:
    post:
      operationId: builds_plan
      description: Return the plan. The portal reads a few files of the source, and
        runs and stores nothing.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - builds
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/BuildPlanRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BuildPlan'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/build-settings/:
    get:
      operationId: builds_settings
      description: Return the settings, without passwords and the values of variables.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - builds
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BuildSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: builds_set_settings
      description: Change the settings of future builds.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - builds
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/BuildSettingsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BuildSettings'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/channel-kinds/:
    get:
      operationId: channels_kinds
      description: Return each kind of channel and, if this portal does not offer
        it, the reason.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: '#/components/schemas/ChannelKind'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/channels/:
    get:
      operationId: channels_list
      description: Return a page of channels, by name.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ChannelPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: channels_create
      description: Create a channel. A secret that was generated for it is shown only
        once.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - alerts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChannelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Channel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/clusters/:
    get:
      operationId: clusters_list
      description: Return a page of clusters, by name.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: q
        schema:
          type: string
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClusterPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: clusters_register
      description: Connect a cluster with a kubeconfig, which is used once and then
        deleted.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RegisterRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/clusters/inspect/:
    post:
      operationId: clusters_inspect
      description: Preview the settings used and the objects created; nothing is stored
        and the cluster is not contacted.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InspectRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Inspect'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/clusters/join/:
    post:
      operationId: clusters_join
      description: 'Return the command that connects a cluster: it works once, for
        30 minutes, wherever kubectl works.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/JoinRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewJoin'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/clusters/join/{id}/:
    get:
      operationId: clusters_join_show
      description: Return whether the command has been run, and the operation that
        connects the cluster.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Join'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: clusters_join_cancel
      description: Invalidate the command; this has no effect if it was already run.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Join'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/clusters/practice/:
    post:
      operationId: clusters_practice
      description: Create a simulated cluster and connect it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PracticeRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/events/:
    get:
      operationId: organizations_events
      description: 'Return which services, operations, stacks, clusters and alerts
        changed after a given point. With `Accept: text/event-stream` live: `changed`
        events with this document, resumed by Last-Event-ID.'
      parameters:
      - in: query
        name: after
        schema:
          type: string
        description: The `id` of an earlier answer or event.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - operations
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Changes'
            text/event-stream:
              schema:
                $ref: '#/components/schemas/OperationMessage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/fetch/:
    post:
      operationId: packages_fetch
      description: Fetch the chart of a version that a repository lists, and return
        the operation that checks and reads it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FetchRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/import-packages/:
    get:
      operationId: imports_packages
      description: Return them, with what each one reads.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - imports
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ImportingPackages'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/invitations/:
    get:
      operationId: organizations_invitations
      description: Return a page of pending invitations, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/InvitationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/members/:
    get:
      operationId: members_list
      description: Return a page of members.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MemberPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: members_add
      description: Invite any address. `link` is shown only now; the invitation is
        also mailed if there is a mail server.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MemberRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Member'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/members/{id}/:
    get:
      operationId: members_show
      description: Return the person with their role.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Member'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: members_change_role
      description: Change the person's direct role or their limit; a team or a sign-on
        provider may still give a higher role.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RoleRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Member'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: members_remove
      description: Remove the person, or withdraw the invitation; everybody may remove
        themselves.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/members/{id}/link/:
    post:
      operationId: members_renew_link
      description: Replace the link, and mail the invitation again.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Member'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/mutes/:
    get:
      operationId: mutes_list
      description: Return a page of mutes, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - alerts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MutePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: mutes_create
      description: 'Create a mute: matching alerts send no notifications until it
        ends.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - alerts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MuteRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Mute'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/operations/:
    get:
      operationId: operations_list
      description: Return a page of operations; preflight, plan and fetch operations
        are left out.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: kind
        schema:
          type: string
          enum:
          - accept_share
          - adopt
          - apply_set
          - autoscale
          - back_up
          - build_model
          - cancel_import
          - change
          - change_copies
          - change_stack
          - change_topic
          - check_import
          - copy_environment
          - create_topic
          - delete_database
          - delete_scratch
          - delete_topic
          - delete_volume
          - deploy_environment
          - drill
          - end_share
          - finish
          - finish_import
          - freeze_model
          - furnish_sample
          - heal
          - import
          - install
          - install_stack
          - make_public
          - move
          - prepare_share
          - probe
          - procedure
          - promote_standby
          - publish
          - recover_backups
          - refresh
          - refresh_repository
          - register
          - remove
          - remove_environment
          - remove_sample
          - reopen_source
          - replace_credential
          - reset_offsets
          - restart
          - restore_topic
          - resume
          - retry
          - rollback
          - rotate
          - scale
          - set_backup_storage
          - start_run
          - stop_run
          - suspend
          - test
          - undo_copies
          - uninstall
          - uninstall_stack
          - verify_cluster
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: service
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: stack
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: state
        schema:
          type: string
          enum:
          - active
          - cancelled
          - cancelling
          - failed
          - queued
          - running
          - succeeded
          - superseded
          - verifying
        description: '`active` means all that have not ended.'
      tags:
      - operations
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OperationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/operations/summaries/:
    get:
      operationId: operations_summaries
      description: Return a page of operation summaries, newest first; preflight,
        plan and fetch operations are left out.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: kind
        schema:
          type: string
          enum:
          - accept_share
          - adopt
          - apply_set
          - autoscale
          - back_up
          - build_model
          - cancel_import
          - change
          - change_copies
          - change_stack
          - change_topic
          - check_import
          - copy_environment
          - create_topic
          - delete_database
          - delete_scratch
          - delete_topic
          - delete_volume
          - deploy_environment
          - drill
          - end_share
          - finish
          - finish_import
          - freeze_model
          - furnish_sample
          - heal
          - import
          - install
          - install_stack
          - make_public
          - move
          - prepare_share
          - probe
          - procedure
          - promote_standby
          - publish
          - recover_backups
          - refresh
          - refresh_repository
          - register
          - remove
          - remove_environment
          - remove_sample
          - reopen_source
          - replace_credential
          - reset_offsets
          - restart
          - restore_topic
          - resume
          - retry
          - rollback
          - rotate
          - scale
          - set_backup_storage
          - start_run
          - stop_run
          - suspend
          - test
          - undo_copies
          - uninstall
          - uninstall_stack
          - verify_cluster
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: service
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: stack
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: state
        schema:
          type: string
          enum:
          - active
          - cancelled
          - cancelling
          - failed
          - queued
          - running
          - succeeded
          - superseded
          - verifying
        description: '`active` means all that have not ended.'
      tags:
      - operations
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OperationLinePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/overview/:
    get:
      operationId: organizations_overview
      description: Return the failures that need attention, service and alert counts,
        and recent operations.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Overview'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/package-shares/:
    get:
      operationId: package_shares_list
      description: Return a page of pending, accepted and declined shares, newest
        first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceivedSharePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/preflight/:
    post:
      operationId: services_preflight
      description: Return the preflight operation; its result has the findings for
        each cluster.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PreflightRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/projects/:
    get:
      operationId: projects_list
      description: Return a page of projects by name, with their environments.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: name
        schema:
          type: string
        description: Only the project of this name.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProjectPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: projects_create
      description: Create a project with its first environment.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - projects
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ProjectRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Project'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/projects/suggestions/:
    get:
      operationId: projects_suggestions
      description: Return up to 20 groups of services that are bound to each other
        and are in no environment.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SuggestedProjects'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/repositories/:
    get:
      operationId: repositories_list
      description: 'Return a page of repositories, by name: the organization''s own,
        and those for everybody.'
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RepositoryPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: repositories_add
      description: Add a repository and return its first refresh operation, whose
        result reports what was added or refused.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RepositoryRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/sample/:
    get:
      operationId: sample_get
      description: Return what exists of the sample.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Sample'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: sample_furnish
      description: Return the operation that creates the sample, or its missing parts.
        There is never a second one.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - projects
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: sample_remove
      description: Return the operation that removes the project and its practice
        cluster, with all that runs there.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/service-accounts/:
    get:
      operationId: service_accounts_list
      description: Return a page of service accounts, by name.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceAccountPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: service_accounts_create
      description: Create a service account.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ServiceAccountRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceAccount'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/services/:
    get:
      operationId: services_list
      description: Return a page of services, newest first unless `sort` says otherwise.
      parameters:
      - in: query
        name: category
        schema:
          type: array
          items:
            type: string
        description: Category of the package, such as `databases`. May be repeated.
      - in: query
        name: cluster
        schema:
          type: array
          items:
            type: string
        description: Name or id. May be repeated.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: label
        schema:
          type: array
          items:
            type: string
        description: '`name=value`, or a name alone for any value. Filters on different
          labels must all match. May be repeated.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: namespace
        schema:
          type: array
          items:
            type: string
        description: Name. May be repeated.
      - in: query
        name: offers
        schema:
          type: array
          items:
            type: string
            enum:
            - backups
            - domain
            - models
            - runs
            - standby
            - users
            - variables
        description: What the service can have. May be repeated.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: package
        schema:
          type: array
          items:
            type: string
        description: Name. May be repeated.
      - in: query
        name: q
        schema:
          type: array
          items:
            type: string
        description: Words that must all be found in the names of service, package,
          cluster, stack or namespace. May be repeated.
      - in: query
        name: sort
        schema:
          type: string
          enum:
          - -age
          - -cluster
          - -name
          - -package
          - -severity
          - age
          - cluster
          - name
          - package
          - severity
        description: '`severity` is worst first, `age` newest first; `-` reverses
          the order.'
      - in: query
        name: stack
        schema:
          type: array
          items:
            type: string
        description: Name or id. May be repeated.
      - in: query
        name: state
        schema:
          type: array
          items:
            type: string
            enum:
            - all
            - planned
            - present
            - scratch
            - uninstalled
        description: '`present` when left out. May be repeated.'
      - in: query
        name: verdict
        schema:
          type: array
          items:
            type: string
            enum:
            - degraded
            - failed
            - healthy
            - progressing
            - suspended
            - unknown
        description: The health status. May be repeated.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServicePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_install
      description: Return the operation that installs the service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InstallRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/services/bindable/:
    get:
      operationId: services_bindable
      description: Return the services that publish a binding, in the namespace or,
        with `scope=cluster`, the whole cluster.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
        required: true
      - in: query
        name: namespace
        schema:
          type: string
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: scope
        schema:
          type: string
          enum:
          - cluster
          - namespace
        description: '`namespace` when left out.'
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: '#/components/schemas/Bindable'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/services/names/:
    post:
      operationId: services_names
      description: Return a suggested name and any problems with the given name and
        namespace.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NamesRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Names'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/services/summaries/:
    get:
      operationId: services_summaries
      description: Return a page of service summaries, worst health first unless `sort`
        says otherwise.
      parameters:
      - in: query
        name: category
        schema:
          type: array
          items:
            type: string
        description: Category of the package, such as `databases`. May be repeated.
      - in: query
        name: cluster
        schema:
          type: array
          items:
            type: string
        description: Name or id. May be repeated.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: label
        schema:
          type: array
          items:
            type: string
        description: '`name=value`, or a name alone for any value. Filters on different
          labels must all match. May be repeated.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: namespace
        schema:
          type: array
          items:
            type: string
        description: Name. May be repeated.
      - in: query
        name: offers
        schema:
          type: array
          items:
            type: string
            enum:
            - backups
            - domain
            - models
            - runs
            - standby
            - users
            - variables
        description: What the service can have. May be repeated.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: package
        schema:
          type: array
          items:
            type: string
        description: Name. May be repeated.
      - in: query
        name: q
        schema:
          type: array
          items:
            type: string
        description: Words that must all be found in the names of service, package,
          cluster, stack or namespace. May be repeated.
      - in: query
        name: sort
        schema:
          type: string
          enum:
          - -age
          - -cluster
          - -name
          - -package
          - -severity
          - age
          - cluster
          - name
          - package
          - severity
        description: '`severity` is worst first, `age` newest first; `-` reverses
          the order.'
      - in: query
        name: stack
        schema:
          type: array
          items:
            type: string
        description: Name or id. May be repeated.
      - in: query
        name: state
        schema:
          type: array
          items:
            type: string
            enum:
            - all
            - planned
            - present
            - scratch
            - uninstalled
        description: '`present` when left out. May be repeated.'
      - in: query
        name: verdict
        schema:
          type: array
          items:
            type: string
            enum:
            - degraded
            - failed
            - healthy
            - progressing
            - suspended
            - unknown
        description: The health status. May be repeated.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceSummaryPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/services/totals/:
    get:
      operationId: services_totals
      description: Return the numbers of present services by cluster, package, namespace
        and label.
      parameters:
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceTotals'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/shares/:
    get:
      operationId: shares_list
      description: Return what the organization offers and is offered, with the use
        of each quota.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sharing
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClusterSharePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: shares_offer
      description: Return the operation that prepares a namespace. A cluster's first
        one waits for the manifest of its step.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sharing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/OfferClusterRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/shares/{id}/:
    get:
      operationId: shares_show
      description: Return the share.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sharing
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClusterShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: shares_change
      description: Return the operation that applies the host's new terms, or the
        same again.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sharing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ShareTermsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/shares/{id}/accept/:
    post:
      operationId: shares_accept
      description: Return the operation that connects the namespace as a cluster of
        the guest, or renews its credential.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sharing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AcceptShareRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/shares/{id}/end/:
    post:
      operationId: shares_end
      description: Return the operation that deletes the namespace with all services
        and data in it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - sharing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EndShareRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/stacks/:
    get:
      operationId: stacks_list
      description: Return a page of stacks.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: q
        schema:
          type: string
        description: Words in the name or the package.
      - in: query
        name: state
        schema:
          type: string
          enum:
          - all
          - present
          - uninstalled
        description: '`present` when left out.'
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StackPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: stacks_install
      description: Return the one operation that installs all services of the stack.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StackRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/statements/:
    get:
      operationId: statements_list
      description: Return a page of the providers whose packages it has installed,
        outside of practice clusters.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StatementProviderPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/statements/{provider}/:
    get:
      operationId: statements_show
      description: Return the month's costs and the availability of managed services,
        as the provider sees them too.
      parameters:
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MonthlyStatement'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/statements/{provider}/export/:
    get:
      operationId: statements_export
      description: Return the month's statement as CSV.
      parameters:
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            text/csv:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/teams/:
    get:
      operationId: teams_list
      description: Return a page of teams, by name.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TeamPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: teams_create
      description: Create a team.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TeamRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Team'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/teams/{id}/:
    get:
      operationId: teams_show
      description: Return the team.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Team'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: teams_change
      description: Change the team; the roles of its members follow at once.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangeTeamRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Team'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: teams_delete
      description: Delete the team; its members stay in the organization.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - accounts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/uploads/:
    post:
      operationId: builds_upload
      description: Store a folder. It is deleted after an hour unless it is the source
        of a service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - builds
      requestBody:
        content:
          multipart/form-data:
            schema:
              $ref: '#/components/schemas/SourceUploadRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SourceUpload'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/usage/:
    get:
      operationId: usage_show
      description: Return plan hours, CPU, memory and storage by service, with their
        costs; the most expensive first.
      parameters:
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MonthUsage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/usage/export/:
    get:
      operationId: usage_export
      description: Return the month's usage as CSV.
      parameters:
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            text/csv:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/verifications/:
    get:
      operationId: verifications_list
      description: Return a page of the latest results, one for each cluster and package.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
        description: The name of a cluster.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      tags:
      - clusters
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageVerificationPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/organizations/{org}/volumes/:
    get:
      operationId: volumes_list
      description: Return a page of retained volumes, most recently retained first.
      parameters:
      - in: query
        name: cluster
        schema:
          type: string
        description: An id or a name.
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: query
        name: q
        schema:
          type: string
        description: Part of the name of the volume, its service or namespace.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VolumePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/policies/{id}/:
    get:
      operationId: policies_show
      description: Return the policy with its last and next action.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Policy'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: policies_change
      description: Replace its spec; a policy that has stopped continues.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangePolicyRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Policy'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: policies_remove
      description: Remove the policy. The service keeps its present size.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/policies/{id}/continue/:
    post:
      operationId: policies_continue
      description: 'Let it act again: after three failures, or while it leaves a person''s
        choice alone.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Policy'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/previews/{id}/allow/:
    post:
      operationId: previews_allow
      description: Let the request's newest commit run. Each further commit needs
        a permission of its own.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - previews
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AllowPreviewRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Preview'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/projects/{id}/:
    get:
      operationId: projects_get
      description: Return the project with its environments.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Project'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: projects_delete
      description: Delete the project and its environments. Their services keep running.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - projects
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/projects/{id}/environments/:
    post:
      operationId: environments_create
      description: Add an environment.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - projects
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EnvironmentRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EnvironmentDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/:
    get:
      operationId: providers_list
      description: Return a page of providers. Providers of repositories are excluded,
        since nobody publishes to them.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProviderPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: providers_create
      description: Create a provider. Requires an owner of the organization.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ProviderRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Provider'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/:
    get:
      operationId: provider_packages_show
      description: Return the package with its newest version, or with the requested
        version.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: query
        name: organization
        schema:
          type: string
        description: Resolve the name as an install in this one does.
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: query
        name: version
        schema:
          type: string
        description: The newest when left out.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Package'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/approve/:
    post:
      operationId: provider_packages_approve
      description: List the package for everybody; for administrators of the portal.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Listing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/channels/:
    get:
      operationId: provider_packages_channels
      description: Return a page of channels with the versions they point to.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseChannelPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: provider_packages_move_channel
      description: Create or move a channel. Services that follow the channel are
        offered its version. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MoveChannelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseChannel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/channels/{channel}/:
    get:
      operationId: provider_packages_show_channel
      description: Return the channel with the version it points to.
      parameters:
      - in: path
        name: channel
        schema:
          type: string
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseChannel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: provider_packages_remove_channel
      description: Remove a channel; its version stays. Requires an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: channel
        schema:
          type: string
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/decline/:
    post:
      operationId: provider_packages_decline
      description: Decline a listing request, or remove a public package's listing;
        for administrators of the portal.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeclineRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Listing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/estimate/:
    get:
      operationId: packages_estimate
      description: Return the monthly cost of each plan; that of a stack is the sum
        of its members.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: query
        name: version
        schema:
          type: string
        description: 'Default: the newest.'
      - in: query
        name: without
        schema:
          type: string
        description: Members of a stack to leave out, separated by commas.
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PlanEstimates'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/icon/:
    get:
      operationId: provider_packages_icon
      description: Return the icon as an SVG, sandboxed by a Content-Security-Policy
        header.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: query
        name: v
        schema:
          type: string
        description: Any value; a new one bypasses caches.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            image/svg+xml:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/management/:
    get:
      operationId: management_offer_show
      description: Return whether the provider offers it, and what a customer grants.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ManagementOffer'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: management_offer
      description: Offer to manage the package's services, or change the targets.
        Each customer decides for each service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/OfferManagementRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ManagementOffer'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: management_offer_withdraw
      description: Take no further services. Those that you manage stay so.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/organizations/:
    get:
      operationId: provider_packages_shares
      description: Return a page of organizations, most recently added first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageSharePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: provider_packages_share_with
      description: Offer the package to another organization, which has to accept
        it. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ShareRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/organizations/{org}/:
    get:
      operationId: provider_packages_show_share
      description: Return when the package was shared with the organization, and its
        answer.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PackageShare'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: provider_packages_end_share
      description: Stop sharing the package with the organization. Its installed services
        stay.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: org
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/prices/:
    get:
      operationId: prices_list
      description: 'Return a page of prices by plan: future, current and past.'
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PricePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: prices_set
      description: |-
        Set the price of a plan from now or a later time. Requires an owner of the provider's organization.

        A rise reaches existing services 30 days after this request at the earliest.
        For packages from a repository shared with everybody, it requires an administrator of the portal.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - metering
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SetPriceRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Price'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/prices/{id}/:
    get:
      operationId: prices_show
      description: Return the price.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Price'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: prices_remove
      description: Remove a price that is not in effect yet. Requires the same permission
        as setting a price.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/release-notes/:
    get:
      operationId: provider_packages_release_notes
      description: Return the release notes of the versions that an upgrade goes through,
        newest first, at most 50.
      parameters:
      - in: query
        name: after
        schema:
          type: string
        description: 'The installed version. Default: no lower bound.'
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: query
        name: until
        schema:
          type: string
        description: 'The version to upgrade to. Default: the newest.'
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseNotesList'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/share/:
    post:
      operationId: provider_packages_share
      description: Ask the portal's administrators to list the package for everybody.
        Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Listing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/versions/{version}/:
    get:
      operationId: provider_packages_show_version
      description: Return the version as its publisher sees it.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Described'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: provider_packages_describe_version
      description: List, deprecate or withdraw a version, or set its security notice
        or release notes. Requires an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DescribeVersionRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Described'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/versions/{version}/corrections/:
    get:
      operationId: provider_packages_corrections
      description: Return the card, install form and Connect page as users see them,
        with the corrections in effect.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Corrections'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: provider_packages_preview_corrections
      description: Preview the card, install form and Connect page with these corrections;
        nothing is saved.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CorrectionsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Corrections'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: provider_packages_correct
      description: Replace all corrections for this version and later ones. Requires
        an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CorrectionsRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Corrections'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{provider}/packages/{name}/versions/{version}/form/:
    get:
      operationId: provider_packages_form
      description: Return the schema, the values with their comments, the plans, and
        the paths of secret values.
      parameters:
      - in: path
        name: name
        schema:
          type: string
        required: true
      - in: path
        name: provider
        schema:
          type: string
        required: true
      - in: path
        name: version
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Form'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/adoption/:
    get:
      operationId: providers_adoption
      description: Return for each package how many services have the newest version,
        and all versions in the last 12 weeks.
      parameters:
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AdoptionList'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/charts/{file_name}:
    get:
      operationId: providers_chart
      description: Download a chart archive by its file name in the index.
      parameters:
      - in: path
        name: file_name
        schema:
          type: string
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - basic_token: []
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/gzip:
              schema:
                type: string
                format: binary
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/charts/index.yaml:
    get:
      operationId: providers_chart_index
      description: Return the index.yaml of a Helm repository, with the versions that
        the person may install.
      parameters:
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - basic_token: []
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/yaml:
              schema:
                type: object
                additionalProperties: {}
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/customers/:
    get:
      operationId: customers_list
      description: 'Return a page of customers: those with the most open incidents
        first, then by name.'
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: q
        schema:
          type: string
        description: Only those whose name has this text.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CustomerPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/customers/{customer}/statement/:
    get:
      operationId: customers_statement
      description: Return the month's costs and the availability of managed services,
        as the customer sees them too.
      parameters:
      - in: path
        name: customer
        schema:
          type: string
        required: true
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MonthlyStatement'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/customers/{customer}/statement/export/:
    get:
      operationId: customers_statement_export
      description: Return the month's statement as CSV.
      parameters:
      - in: path
        name: customer
        schema:
          type: string
        required: true
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            text/csv:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/incidents/:
    get:
      operationId: incidents_list
      description: Return a page of incidents, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: open
        schema:
          type: boolean
        description: '`true`: only those that need the provider''s attention.'
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/IncidentPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/incidents/{id}/:
    get:
      operationId: incidents_show
      description: Return the incident with its newest updates.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Incident'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/incidents/{id}/services/:
    get:
      operationId: incidents_services
      description: Return a page of those that you still manage, worst health first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ManagedServicePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/incidents/{id}/updates/:
    post:
      operationId: incidents_update
      description: Acknowledge, update or resolve the incident. Each of its customers
        sees that on the service's page.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/IncidentUpdateRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Incident'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/installs/:
    get:
      operationId: providers_installs
      description: Return a page of installs, newest first, without anybody's names,
        values and logs.
      parameters:
      - in: query
        name: affected
        schema:
          type: boolean
        description: '`true`: only services on a withdrawn version.'
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: package
        schema:
          type: string
      - in: path
        name: slug
        schema:
          type: string
        required: true
      - in: query
        name: version
        schema:
          type: string
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProviderInstallPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/installs/export/:
    get:
      operationId: providers_export
      description: Return all installs as CSV, at most 50 000.
      parameters:
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            text/csv:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/jobs/:
    get:
      operationId: providers_jobs
      description: Return a page of jobs, the newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TrustedJobPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: providers_trust_job
      description: Allow a CI job to publish in your name, as long as you own the
        organization. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TrustedJobRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TrustedJob'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/jobs/{id}/:
    get:
      operationId: providers_show_job
      description: Return the job.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TrustedJob'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: providers_end_trust
      description: Revoke the CI job's right to publish, with immediate effect. Requires
        an owner.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/managed/:
    get:
      operationId: managed_list
      description: Return a page of services, worst health first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: query
        name: name
        schema:
          type: string
        description: Only those of this name.
      - in: query
        name: organization
        schema:
          type: string
        description: Only those of this customer.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ManagedServicePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/managed/{grant}/:
    get:
      operationId: managed_show
      description: Return its health, events and limits, and the last actions. The
        customer sees that you have looked.
      parameters:
      - in: path
        name: grant
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ManagedServiceDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/managed/{grant}/actions/:
    post:
      operationId: managed_act
      description: Request an operation. Rollbacks, updates, volumes and plans need
        the role member; the rest, operator.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: grant
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ProviderActionRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProviderAction'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/managed/{grant}/end/:
    post:
      operationId: managed_end
      description: Stop managing the service. It keeps running, and its customer gets
        an alert with the reason.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: grant
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ManagementReasonRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/managed/{grant}/logs/:
    get:
      operationId: managed_logs
      description: Return the last 1000 lines, with secrets masked. The customer sees
        that you have looked.
      parameters:
      - in: path
        name: grant
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: previous
        schema:
          type: boolean
        description: Logs of each container's run before its last restart.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Logs'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/managed/{grant}/metrics/:
    get:
      operationId: managed_metrics
      description: Return the plots for a time range, and current usage. The customer
        sees that you have looked.
      parameters:
      - in: query
        name: from
        schema:
          type: string
        description: Start time, such as `2026-01-31T12:00:00Z`, instead of `range`.
      - in: path
        name: grant
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: range
        schema:
          type: string
          enum:
          - 1h
          - 24h
          - 30d
          - 6h
          - 7d
        description: A time range that ends now. Defaults to `1h`.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      - in: query
        name: to
        schema:
          type: string
        description: End time; requires `from`. Defaults to now.
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Metrics'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/packages/:
    get:
      operationId: providers_packages
      description: Return a page of packages, by name.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProviderPackagePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/rollouts/:
    get:
      operationId: providers_rollouts
      description: Return a page of rollouts, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - rollouts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RolloutPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: providers_start_rollout
      description: Offer a version to a growing share of the services, listing it
        if it is not listed yet. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - rollouts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StartRolloutRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollout'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/support/:
    get:
      operationId: providers_support
      description: Return a page of requests, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportRequestPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/support/{id}/:
    get:
      operationId: providers_support_status
      description: Return the service's status and events. Each call is recorded and
        visible to the service's organization.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ShownService'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/support/{id}/logs/:
    get:
      operationId: providers_support_logs
      description: Return the last 1000 lines, with secrets masked. Each call is recorded
        and visible to the organization.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: previous
        schema:
          type: boolean
        description: Logs of each container's run before its last restart.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Logs'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/support/{id}/messages/:
    get:
      operationId: providers_support_messages
      description: Return a page of messages from both sides, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportMessagePage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: providers_support_write
      description: Write to the organization that asked for support.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SupportMessageRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportMessage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/token/:
    post:
      operationId: providers_run_token
      description: Exchange a trusted CI job's OIDC token for a token that can publish
        for this provider for 15 minutes.
      parameters:
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RunTokenRequest'
        required: true
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PublishToken'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/trends/:
    get:
      operationId: providers_trends
      description: Return the usage and the number of support requests in each of
        the last 12 weeks.
      parameters:
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProviderTrends'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/uploads/{id}/:
    get:
      operationId: providers_upload
      description: Return the upload's state and findings; `id` is the ID of its publish
        operation.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - publish_token: []
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Upload'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/usage/:
    get:
      operationId: providers_usage
      description: Return the usage by organization, package and plan, without names
        of services.
      parameters:
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProviderMonthUsage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/usage/export/:
    get:
      operationId: providers_usage_export
      description: Return the month's usage as CSV.
      parameters:
      - in: query
        name: month
        schema:
          type: string
        description: 'Such as 2026-12, in UTC. Default: the current month.'
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            text/csv:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/verification/:
    get:
      operationId: providers_verification
      description: Return whether a provider is a verified publisher; for administrators
        of the portal.
      parameters:
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Verification'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: providers_verify
      description: Set whether a provider is a verified publisher; for administrators
        of the portal.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/VerificationRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Verification'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/providers/{slug}/versions/:
    get:
      operationId: providers_versions
      description: Return a page of versions, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      security:
      - publish_token: []
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PublishedPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: providers_publish
      description: Publish a chart archive. Malicious and broken archives are rejected
        immediately. Requires an owner.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: slug
        schema:
          type: string
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PublishRequest'
          multipart/form-data:
            schema:
              $ref: '#/components/schemas/PublishFileRequest'
        required: true
      security:
      - publish_token: []
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/repositories/{id}/:
    get:
      operationId: repositories_show
      description: Return the repository with the result of its last refresh.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Repository'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: repositories_change
      description: Update the repository and return it; omitted fields are unchanged.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RepositoryChangeRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Repository'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: repositories_remove
      description: Remove the repository and its packages from the catalogue; installed
        services stay as they are.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/repositories/{id}/refresh/:
    post:
      operationId: repositories_refresh
      description: Refresh the repository now and return the operation, whose result
        reports what was found.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - catalog
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RefreshRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/repositories/suggestions/:
    get:
      operationId: repositories_suggestions
      description: Return well-known public repositories that can be added.
      tags:
      - catalog
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: '#/components/schemas/Suggestion'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/rollouts/{id}/:
    get:
      operationId: rollouts_show
      description: Return the rollout's progress, and why upgrades failed.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollout'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/rollouts/{id}/continue/:
    post:
      operationId: rollouts_continue
      description: Continue a paused rollout, with the same services.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollout'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/rollouts/{id}/everybody/:
    post:
      operationId: rollouts_offer_to_everybody
      description: Skip to the last stage; failures still stop the rollout.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollout'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/rollouts/{id}/pause/:
    post:
      operationId: rollouts_pause
      description: 'Pause a rollout: the version is not offered until it continues.
        Owners only.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollout'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/rollouts/{id}/stop/:
    post:
      operationId: rollouts_stop
      description: 'Stop a rollout: the version is no longer offered; waiting upgrades
        are cancelled.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Rollout'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/service-accounts/{id}/:
    get:
      operationId: service_accounts_show
      description: Return the service account.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceAccount'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: service_accounts_delete
      description: Delete the service account with its tokens and CI jobs. Its services
        stay.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/service-accounts/{id}/jobs/:
    post:
      operationId: service_accounts_trust_job
      description: Let a CI job act as the service account without a stored secret.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ServiceAccountJobRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceAccountJob'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/service-accounts/{id}/jobs/{job}/:
    get:
      operationId: service_accounts_show_job
      description: Return the job.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: job
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceAccountJob'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: service_accounts_end_trust
      description: Remove the job, and revoke the tokens of its runs.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: job
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/service-accounts/{id}/tokens/:
    post:
      operationId: service_accounts_create_token
      description: Create and return a token.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ScopedTokenRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewScopedToken'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/service-accounts/{id}/tokens/{token}/:
    get:
      operationId: service_accounts_show_token
      description: Return the token's name, rights and timestamps.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: token
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ScopedToken'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: service_accounts_revoke_token
      description: Revoke the token.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: token
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - machines
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/:
    get:
      operationId: services_show
      description: Return the service.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Service'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: services_patch
      description: Return the operation that changes what the body names, and leaves
        everything else as it is.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PatchRequest'
          application/merge-patch+json:
            schema:
              $ref: '#/components/schemas/PatchRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/alert-rules/:
    get:
      operationId: services_alert_rules
      description: Return the alert rules of the service's package, and the state
        of each.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AlertRules'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/backups/:
    get:
      operationId: services_backups
      description: Return its backups, read live from its object store where the package
        can list them.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupList'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/change/:
    post:
      operationId: services_change
      description: Return the operation that changes the service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangeRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/change-topic/:
    post:
      operationId: topics_change
      description: Return the operation that changes its settings and adds partitions.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangeTopicRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/channel/:
    get:
      operationId: services_channel
      description: Return the name of the channel.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FollowedChannel'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_follow_channel
      description: 'Follow a channel of the package: its versions are offered as upgrades,
        never applied automatically.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/FollowChannelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Service'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/connect/:
    get:
      operationId: services_connect
      description: Return endpoints and snippets; no credentials.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Connect'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/connect/reveal/:
    post:
      operationId: services_reveal
      description: Return the credentials; the request is audited.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RevealRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Reveal'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/consoles/:
    get:
      operationId: services_consoles
      description: |
        Return the available consoles and where they run: the programs that the package declares, and a shell in any container.

        A console is a WebSocket at `services/{id}/console/?console=psql`, also with `pod`, `container`, `cols`, `rows`, and
        `tty=false` for piped input. The documentation describes its messages.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Consoles'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/copies/:
    get:
      operationId: copies_list
      description: Return the services that have its package, name and namespace,
        and their last staged change.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - copies
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Copies'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: copies_add
      description: Return the operation that installs the service on a further cluster.
        Uninstall a copy to remove it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - copies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddCopyRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/copies/change/:
    post:
      operationId: copies_change
      description: Return the operation that changes one copy after the other, and
        stops at one that is not healthy.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - copies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChangeCopiesRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/copies/continue/:
    post:
      operationId: copies_continue
      description: Return the operation that continues the change that has stopped.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - copies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/copies/undo/:
    post:
      operationId: copies_undo
      description: Return the operation that rolls back the copies that have the last
        change.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - copies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/databases/:
    post:
      operationId: databases_create
      description: Return the change that creates one.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateDatabaseRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/delete-data/:
    post:
      operationId: services_delete_data
      description: Return the operation that deletes the volumes and passwords of
        an uninstalled service now.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteDataRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/delete-database/:
    post:
      operationId: databases_delete
      description: Return the operation that takes a backup and deletes it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteDatabaseRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/delete-topic/:
    post:
      operationId: topics_delete
      description: Return the operation that takes a backup and deletes it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteTopicRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/deletion-protection/:
    post:
      operationId: services_protect
      description: Turn it on or off. While it is on, neither the service nor its
        stack or cluster can be removed.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeletionProtectionRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Service'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/deploy-on-push/:
    get:
      operationId: builds_on_push
      description: Return how pushes are noticed.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - builds
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeployOnPush'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    put:
      operationId: builds_set_on_push
      description: Turn the webhook and polling on or off.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - builds
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeployOnPushRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeployOnPush'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/deploy-on-push/secret/:
    post:
      operationId: builds_webhook_secret
      description: Return the secret, and write an audit entry.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - builds
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PushSecretRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PushSecret'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/deploy-on-push/webhook/:
    post:
      operationId: builds_webhook
      description: Deploy after a push event with the header X-Hub-Signature-256 or
        X-Gitlab-Token.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - builds
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: {}
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PushReceipt'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/deployments/:
    get:
      operationId: builds_deployments
      description: Return the deployments, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - builds
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeploymentPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: builds_deploy
      description: Return the operation that builds the source as it is now, and deploys
        the image.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - builds
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeployRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/deployments/{number}/log/:
    get:
      operationId: builds_log
      description: Return the lines so far.
      parameters:
      - in: query
        name: after
        schema:
          type: integer
        description: The number of lines to skip.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: number
        schema:
          type: integer
        required: true
      tags:
      - builds
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DeploymentLog'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/estimate/:
    get:
      operationId: services_estimate
      description: Return its monthly cost at the rates that it pays, and the rates
        that are announced.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunningEstimate'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/events/:
    get:
      operationId: services_events
      description: Return the last events, newest first.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceEvents'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/export/:
    get:
      operationId: services_export
      description: Return the file with which the tool adopts the release unchanged;
        secrets are omitted and listed.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: to
        schema:
          type: string
          enum:
          - anywhere
          - argocd
          - flux
          - helm
          - terraform
        description: The tool that reads the file.
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Export'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/forward/:
    get:
      operationId: services_forward
      description: |
        Return the ports of a service that can be forwarded to the local machine, and the clients that its package declares.

        A WebSocket at `services/{id}/forward/?endpoint=NAME` carries one TCP connection to the endpoint. Add `node` if the port
        has one. Connections with the same `session` (a UUID) count as one in the audit trail. The documentation describes
        the WebSocket's messages.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Forwarding'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/gateways/:
    get:
      operationId: services_gateways
      description: Return the Gateways that accept routes from the service's namespace,
        read live from the cluster.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Gateways'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/healing/:
    get:
      operationId: services_healing
      description: Compare its objects with its release, and return what differs or
        needs a repair.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - healing
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Healing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/healing/accept/:
    post:
      operationId: services_accept_drift
      description: Set the state of this drift. No policy reverts or reports drift
        that is `kept` or `ignored`.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - healing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AcceptRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Healing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/healing/repair/:
    post:
      operationId: services_repair
      description: Return the operation that repairs what the playbook finds now.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - healing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RepairRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/healing/revert/:
    post:
      operationId: services_revert
      description: Return the operation that reverts this drift and leaves any other.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - healing
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RevertRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/history/:
    get:
      operationId: services_history
      description: Return the revisions, newest first.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RevisionPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/import/:
    get:
      operationId: imports_show
      description: Return its latest import, with the findings of the check and the
        lag.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - imports
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceImport'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: imports_start
      description: Return the operation that checks a source and copies it into this
        empty service, once that is installed.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - imports
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StartImportRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/import/cancel/:
    post:
      operationId: imports_cancel
      description: Return the operation that removes what the import has put at the
        source. A copy that is complete stays.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - imports
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CancelImportRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/import/file/:
    put:
      operationId: imports_send
      description: Send the part that begins at `received_bytes`, or an earlier one
        again. The portal keeps none of it.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - imports
      requestBody:
        content:
          multipart/form-data:
            schema:
              $ref: '#/components/schemas/ImportPartRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Import'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/import/finish/:
    post:
      operationId: imports_finish
      description: Return the operation that stops the source's writes, copies the
        rest and compares.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - imports
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/issuers/:
    get:
      operationId: services_issuers
      description: Return the cert-manager issuers, read live from the cluster; empty
        if cert-manager is not installed.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Issuers'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/labels/:
    get:
      operationId: services_labels
      description: Return the labels.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Labels'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: services_label
      description: Update the labels and return the service; nothing is changed on
        the cluster.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/LabelsRequest'
          application/merge-patch+json:
            schema:
              $ref: '#/components/schemas/LabelsRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Service'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/logs/:
    get:
      operationId: services_logs
      description: |
        Return the logs of all containers of a service, merged in chronological order.

        With `Accept: application/json` this is a page: the last lines, or with `after` those that follow an earlier page. With
        `Accept: text/event-stream` it is a stream: the existing lines, then new ones as they come. Its events are `containers`
        (first, and whenever one of them starts, ends or fails), `lines`, `problem` while the cluster cannot be read (the stream
        stays open and continues) and `end`. A client whose connection was cut sends the last `id` as `Last-Event-ID` and gets
        what follows, without repeats and as far as the node still has it. With `download` it is a text file.

        The service's secrets, and text that looks like a secret, are masked. A line longer than 16384 bytes is truncated and
        marked as such. Up to 50 containers are read at once. A cluster keeps only the last lines of a container, and none of a
        deleted pod.
      parameters:
      - in: query
        name: after
        schema:
          type: string
        description: Return only the lines after the page or event with this `id`.
      - in: query
        name: container
        schema:
          type: array
          items:
            type: string
        description: Filter by container name.
      - in: query
        name: download
        schema:
          type: boolean
        description: As a text file. The download is audited.
      - in: query
        name: follow
        schema:
          type: boolean
        description: '`false` ends after the existing lines or a `problem`.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: level
        schema:
          type: array
          items:
            type: string
            enum:
            - debug
            - error
            - info
            - warning
        description: Filter by level. May be repeated.
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: 'How many of the newest existing lines to return: 10000 at most.
          Defaults to 1000, or to all lines with `since`, `after` or `download`.'
      - in: query
        name: pod
        schema:
          type: array
          items:
            type: string
        description: Filter by pod. May be repeated.
      - in: query
        name: previous
        schema:
          type: boolean
        description: Logs of each container's run before its last restart.
      - in: query
        name: q
        schema:
          type: string
        description: Only lines with this text, ignoring case.
      - in: query
        name: since
        schema:
          type: string
        description: 'A time as `2026-01-31T12:00:00Z`, or an age: `10m`, `2h`.'
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Logs'
            text/event-stream:
              schema:
                $ref: '#/components/schemas/LogMessage'
            text/plain:
              schema:
                type: string
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/major-upgrade/:
    get:
      operationId: services_major_upgrade
      description: Return the upgrade that is offered, or the rollback of the last
        one.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MajorUpgrade'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_major_upgrade_start
      description: Return the operation that checks, backs up and converts; if that
        fails, the present version serves again.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/major-upgrade/check/:
    post:
      operationId: services_major_upgrade_check
      description: Return an operation that changes nothing; `blockers` in its result
        has a sentence for each obstacle.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/major-upgrade/finish/:
    post:
      operationId: services_major_upgrade_finish
      description: Return the operation that deletes the data of the former version.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteDataRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/major-upgrade/rollback/:
    post:
      operationId: services_major_upgrade_rollback
      description: Return the operation that goes back to the former version and its
        data. Later writes are lost.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteDataRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/management/:
    get:
      operationId: management_show
      description: Return the offer, and the grant with its incidents and the provider's
        actions.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceManagement'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: management_grant
      description: Let the provider manage the service, as the offer's `consent` says,
        or change its limits.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/GrantManagementRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceManagement'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: management_end
      description: End the provider's access at once, and stop its operations. This
        needs no approval.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/metrics/:
    get:
      operationId: services_metrics
      description: Return the plots for a time range, and current usage.
      parameters:
      - in: query
        name: from
        schema:
          type: string
        description: Start time, such as `2026-01-31T12:00:00Z`, instead of `range`.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: panel
        schema:
          type: array
          items:
            type: string
        description: Only the panel of this id. May be repeated.
      - in: query
        name: range
        schema:
          type: string
          enum:
          - 1h
          - 24h
          - 30d
          - 6h
          - 7d
        description: A time range that ends now. Defaults to `1h`.
      - in: query
        name: to
        schema:
          type: string
        description: End time; requires `from`. Defaults to now.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Metrics'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/model-drift/:
    get:
      operationId: models_drift
      description: Return the distributions of its inputs and predictions, beside
        those of its training.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: version
        schema:
          type: string
        description: By default the one with the most traffic. A version that the
          promotion rules have stopped is shown as it was then.
      tags:
      - promotions
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ModelDrift'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/model-versions/:
    get:
      operationId: models_list
      description: Return the versions under its promotion rules, the traffic, and
        recent retraining.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - promotions
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ModelVersions'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/model-versions/approve/:
    post:
      operationId: models_approve
      description: Approve a version. With enough approvals it is built, and gets
        traffic as a canary.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - promotions
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ApproveModelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ModelVersions'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/model-versions/promote/:
    post:
      operationId: models_promote
      description: End a canary early, return to a version that has been live, or
        check any other against the rules again.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - promotions
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PromoteModelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ModelVersions'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/model-versions/reject/:
    post:
      operationId: models_reject
      description: Reject a version that is not live yet. A canary loses its traffic.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - promotions
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RejectModelRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ModelVersions'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/move/:
    post:
      operationId: services_move
      description: Return the operation that moves the service; `services` in its
        result has the new id for each former one.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - moves
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MoveRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/move/plan/:
    post:
      operationId: services_plan_move
      description: Return which services would move, how, and the expected downtime.
        Nothing is changed.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - moves
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PlanMoveRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MovePlan'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/nodes/:
    get:
      operationId: services_nodes
      description: Return each pod with its role and replication lag, queried live.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceNodes'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/objects/:
    get:
      operationId: services_objects
      description: Return workloads, pods and volumes as last observed.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Objects'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/pages/:
    get:
      operationId: services_pages
      description: Return the web UIs that the package declares, else one for each
        port that speaks HTTP.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Pages'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/pages/{name}/open/:
    post:
      operationId: services_open_page
      description: Check that the web UI responds and return it; open its `url` in
        a browser.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Page'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/plan/:
    post:
      operationId: services_plan
      description: Return the plan operation; its result has the changes and refusals.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PlanRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/policies/:
    get:
      operationId: services_policies
      description: Return its policies, the values that they chose, and what they
        did last.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Automation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_add_policy
      description: Add a policy.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddPolicyRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Policy'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/policies/preview/:
    post:
      operationId: services_preview_policy
      description: Check a policy, and return what it would do and when. Nothing is
        saved.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - policies
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AddPolicyRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PolicyPreview'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/probe/:
    post:
      operationId: services_probe
      description: Return the operation that asks the service as a client would; its
        health follows the result.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/procedures/:
    get:
      operationId: services_procedures
      description: Return the procedures of the service's package.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Procedures'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/procedures/{name}/:
    post:
      operationId: services_run
      description: Return the operation that runs the procedure.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/protection/:
    get:
      operationId: services_protection
      description: Return the state of its backups and failover, and how many channels
        receive its alerts.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Protection'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/provided-variables/:
    get:
      operationId: services_provided_variables
      description: Return the names of the built-in variables and of those of bindings,
        as they were last applied.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ProvidedVariables'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/public/:
    get:
      operationId: public_show
      description: Return whether it is public, for whom, and at which address.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - exposure
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PublicAccess'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: public_open
      description: Return the operation that requires TLS, and opens a load balancer
        to the allowed addresses.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - exposure
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/MakePublicRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: public_close
      description: Return the change that makes it private.
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - exposure
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/reports/:
    get:
      operationId: reports_list
      description: Return them without rows; the cluster is not asked.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - reports
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Reports'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/reports/{name}/:
    get:
      operationId: reports_show
      description: Return its rows as the server has them now.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - reports
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Report'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/reports/{name}/cancel/:
    post:
      operationId: reports_cancel
      description: Cancel the statement, or end its session if it runs none.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: name
        schema:
          type: string
        required: true
      tags:
      - reports
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CancelRowRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/reset-offsets/:
    post:
      operationId: topics_reset_offsets
      description: Return the operation that resets them; it fails while the group
        has consumers.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ResetOffsetsRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/restart/:
    post:
      operationId: services_restart
      description: Return the operation that replaces the service's pods and waits
        until they are ready.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/restore/:
    post:
      operationId: services_restore
      description: Return the operation that installs the service again, with its
        data, values and passwords.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/restore-topic/:
    post:
      operationId: topics_restore
      description: Return the operation that imports its settings and records into
        a new topic.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RestoreTopicRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/resume/:
    post:
      operationId: services_resume
      description: Return the operation that starts a suspended service again and
        waits until it is ready.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/retry/:
    post:
      operationId: services_retry
      description: Return the operation that applies the service's desired state again.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RetryRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/right-sizing/:
    get:
      operationId: services_right_sizing
      description: Return advice on CPU and memory requests, from the use in the last
        8 days.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RightSizing'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/rollback/:
    post:
      operationId: services_rollback
      description: Return the rollback operation.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RollbackRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/runs/:
    get:
      operationId: services_runs
      description: Return its runs, with the schedule of a job or the scheduled commands
        of an app.
      parameters:
      - in: query
        name: command
        schema:
          type: string
        description: Only the runs of this scheduled command of an app.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - runs
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/JobRuns'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_start_run
      description: Start a run now. The operation ends once the run is created, and
        its result has the run's `number`.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - runs
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StartRunRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/runs/{number}/:
    get:
      operationId: services_read_run
      description: Return the run with its log.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: number
        schema:
          type: integer
        required: true
      tags:
      - runs
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/JobRunDetail'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/runs/{number}/stop/:
    post:
      operationId: services_stop_run
      description: Return the operation that ends the run's pods. The schedule stays.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: path
        name: number
        schema:
          type: integer
        required: true
      tags:
      - runs
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/scale/:
    post:
      operationId: services_scale
      description: Return the operation that scales the service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ScaleRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/sizes/:
    get:
      operationId: services_sizes
      description: Return the sizes in the service's custom values that override a
        plan.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: plan
        schema:
          type: string
        required: true
      - in: query
        name: version
        schema:
          type: string
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Sizes'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/standbys/:
    get:
      operationId: standbys_list
      description: Return its standbys with their lag; for a standby, the service
        that it follows.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - standbys
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Standbys'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: standbys_create
      description: Return the operation that installs a standby. Uninstall a standby
        to remove it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - standbys
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateStandbyRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/standbys/promote/:
    post:
      operationId: standbys_promote
      description: Return the operation that makes this standby the primary, and suspends
        its source.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - standbys
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PromoteStandbyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/standbys/release/:
    post:
      operationId: standbys_release
      description: Return the operation that runs this former primary as a separate
        service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - standbys
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ReleaseFormerPrimaryRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/support/:
    get:
      operationId: support_list
      description: Return a page of requests with their messages, and who looked at
        what.
      parameters:
      - in: query
        name: cursor
        schema:
          type: string
        description: '`next` or `previous` of a page, or the cursor in it.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: limit
        schema:
          type: integer
          minimum: 1
        description: Rows per page, 50 by default. More than 200 means 200; `limit`
          of the page is the value used.
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportRequestPage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: support_ask
      description: 'Ask the provider of the package for support: it sees status and
        events, and the logs if you allow it.'
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AskSupportRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportRequest'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/suspend/:
    post:
      operationId: services_suspend
      description: Return the operation that stops the service's pods and schedules;
        its data and address stay.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SuspendRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/test/:
    post:
      operationId: services_test
      description: Return the operation that runs `helm test` on the service's release.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/timeline/:
    get:
      operationId: services_timeline
      description: |
        Return what happened to a service in a time range, newest first: health, operations, alerts (also those of its whole
        cluster), failovers, Kubernetes events, and restarts of containers. Events with the same reason that are close in time
        are merged into one entry with a count. Each kind, and events together with restarts, is limited to 300 entries;
        `cut` lists the kinds that were truncated: request a shorter range.

        `kind=log` adds how many lines and errors the service logged, and processes that were killed for memory inside a
        running container. Only this kind queries the cluster, which may take some seconds.
      parameters:
      - in: query
        name: from
        schema:
          type: string
        description: Start time, such as `2026-01-31T12:00:00Z`, instead of `range`.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: kind
        schema:
          type: array
          items:
            type: string
            enum:
            - alert
            - event
            - failover
            - health
            - log
            - operation
            - restart
        description: Only this kind; may be repeated. All but `log` when left out.
      - in: query
        name: range
        schema:
          type: string
          enum:
          - 1h
          - 24h
          - 30d
          - 6h
          - 7d
        description: A time range that ends now. Defaults to `1h`.
      - in: query
        name: to
        schema:
          type: string
        description: End time; requires `from`. Defaults to now.
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Timeline'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/topics/:
    post:
      operationId: topics_create
      description: Return the operation that creates it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateTopicRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/topics/records/:
    get:
      operationId: topics_records
      description: Return them to those who may reveal credentials. Each read is in
        the audit trail.
      parameters:
      - in: query
        name: count
        schema:
          type: integer
        description: 'How many of each partition: by default 10, and at most 20.'
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      - in: query
        name: name
        schema:
          type: string
        description: The topic.
        required: true
      - in: query
        name: partition
        schema:
          type: integer
        description: By default, the first three that were written to.
      tags:
      - logins
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TopicRecords'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/uninstall/:
    get:
      operationId: services_removal
      description: Return what an uninstall would delete and what it would keep, read
        live from the cluster.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Removal'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_uninstall
      description: Return the operation that uninstalls the service.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the service or of its values as you saw them, or
          the generation in quotes. When the service was changed since, the response
          is 412 and lists the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UninstallRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/updates/:
    get:
      operationId: services_updates
      description: Return whether updates are installed automatically, and the outcome
        of the last update.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Updates'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: services_choose_updates
      description: Choose which updates are installed automatically, or that you are
        only notified of them.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - rollouts
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ChooseUpdatesRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Updates'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/users/:
    get:
      operationId: users_list
      description: Return them, with the services that are bound by each.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceUsers'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: users_create
      description: Return the change that creates one.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/CreateUserRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/users/delete/:
    post:
      operationId: users_delete
      description: Return the change that deletes it. What it has created stays.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NamedRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/users/rotate/:
    post:
      operationId: users_rotate
      description: Return the operation that adds a password, restarts the bound services,
        and ends the former one.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - logins
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RotateRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/values/:
    get:
      operationId: services_values
      description: Return the values; secrets are masked.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Values'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/:
    get:
      operationId: backups_list
      description: Return the backups with the results of their test restores, also
        of an uninstalled service.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VolumeBackups'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: backups_create
      description: Return the operation that takes a backup now. The first one also
        turns scheduled backups on.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/download/:
    get:
      operationId: backups_download
      description: Return the present data in its engine's own format, and write an
        audit entry. A failure breaks it off.
      parameters:
      - in: query
        name: check
        schema:
          type: boolean
        description: Only check whether it may be downloaded; the response is then
          204.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
          description: ''
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/drill/:
    post:
      operationId: backups_drill
      description: Return the operation that restores the newest backup into a temporary
        service, counts, and deletes it.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/hooks/:
    get:
      operationId: backups_hooks
      description: Return the hooks. Viewers may not read them.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupHooks'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: backups_set_hooks
      description: Set the hooks for the next backups. A service that is restored
        from this one gets them too.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/BackupHooksRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BackupHooks'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: backups_remove_hooks
      description: 'Remove the hooks: files are copied again.'
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      security:
      - token: []
      - cookieAuth: []
      responses:
        '204':
          description: No response body
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/restore/:
    post:
      operationId: backups_restore
      description: Return the operation that installs a new service with the data.
        The old one is not needed, nor changed.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RestoreBackupRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/restore/plan/:
    post:
      operationId: backups_plan_restore
      description: Return the values that the new service would not inherit, and what
        its data would lack. Nothing changes.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PlanRestoreRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RestorePlan'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/services/{id}/volume-backups/schedule/:
    post:
      operationId: backups_schedule
      description: Turn scheduled backups on or off. Existing ones stay. Only a service
        with continuous backups restarts.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - backups
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/BackupScheduleRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VolumeBackups'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/stacks/{id}/:
    get:
      operationId: stacks_show
      description: Return the stack.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Stack'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    patch:
      operationId: stacks_patch
      description: Return the single operation that applies the changes in the body
        to the stack's services.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the stack as you saw it, or its generation in quotes.
          When one of its services was changed since, the response is 412 and lists
          the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StackPatchRequest'
          application/merge-patch+json:
            schema:
              $ref: '#/components/schemas/StackPatchRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/stacks/{id}/estimate/:
    get:
      operationId: stacks_estimate
      description: Return the monthly cost of its services together.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - metering
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunningEstimate'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/stacks/{id}/plan/:
    post:
      operationId: stacks_plan
      description: Return the plan operation; its result has the changes and refusals
        of all services.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StackPatchRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/stacks/{id}/restore/:
    post:
      operationId: stacks_restore
      description: Return the operation that restores its services.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/stacks/{id}/retry/:
    post:
      operationId: stacks_retry
      description: Return the operation that installs the remaining services.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the stack as you saw it, or its generation in quotes.
          When one of its services was changed since, the response is 412 and lists
          the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EmptyRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/stacks/{id}/uninstall/:
    get:
      operationId: stacks_removal
      description: Return what an uninstall of all its services would delete and keep,
        read live from the cluster.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Removal'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    post:
      operationId: stacks_uninstall
      description: Return the operation that uninstalls all services of the stack.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of the stack as you saw it, or its generation in quotes.
          When one of its services was changed since, the response is 412 and lists
          the changes. Without the header the request is unconditional.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/StackUninstallRequest'
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        '412':
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/ChangedMeanwhile'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/status/:
    get:
      operationId: status_show
      description: Return the portal's processes, queue, clusters, database, failed
        deliveries and disk; administrators only.
      tags:
      - status
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalStatus'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/status/trends/:
    get:
      operationId: status_trends
      description: Return the numbers of organizations, clusters, services and failures
        of 30 days; administrators only.
      tags:
      - status
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PortalTrends'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/support/{id}/:
    get:
      operationId: support_show
      description: Return the request with its messages, and who looked at what.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportRequest'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
    delete:
      operationId: support_end
      description: 'End the request: the provider sees nothing from now on. Messages
        and views stay.'
      parameters:
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportRequest'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/support/{id}/messages/:
    post:
      operationId: support_write
      description: Write to the provider.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - support
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SupportMessageRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '201':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SupportMessage'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/volumes/{id}/:
    get:
      operationId: volumes_show
      description: Return the volume.
      parameters:
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      security:
      - token: []
      - cookieAuth: []
      responses:
        '200':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Volume'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
  /api/v1/volumes/{id}/delete/:
    post:
      operationId: volumes_delete
      description: Return the operation that deletes the volume and its data permanently.
      parameters:
      - in: header
        name: Idempotency-Key
        schema:
          type: string
          minLength: 1
          maxLength: 200
          pattern: ^[ -~]+$
        description: The same key with the same body replays the first response, for
          24 hours.
      - in: header
        name: If-Match
        schema:
          type: string
        description: The ETag of this resource or, for an action, of its parent resource.
          If the ETag has changed, the response is 412.
      - in: path
        name: id
        schema:
          type: string
          format: uuid
        required: true
      tags:
      - services
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DeleteVolumeRequest'
        required: true
      security:
      - token: []
      - cookieAuth: []
      responses:
        '202':
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/Operation'
          description: ''
        default:
          content:
            application/problem+json:
              schema:
                $ref: '#/components/schemas/Problem'
          description: A refusal, with a stable code.
components:
  schemas:
    AboutEnum:
      enum:
      - processes
      - queue
      - clusters
      - database
      - notices
      - disk
      type: string
    AcceptLinkRequest:
      type: object
      description: An invitation's link; with a name and a password for an address
        that has no account yet.
      properties:
        secret:
          type: string
          minLength: 1
          description: The part of the link after `#`.
          maxLength: 200
        name:
          type: string
          maxLength: 120
        password:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - secret
      additionalProperties: false
    AcceptRequest:
      type: object
      description: '`kept` accepts the present value, `ignored` any value of the field,
        and `open` takes either back.'
      properties:
        differences:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 16
          maxItems: 500
          minItems: 1
        state:
          $ref: '#/components/schemas/DifferenceStateEnum'
      required:
      - differences
      - state
      additionalProperties: false
    AcceptShareRequest:
      type: object
      description: What the guest calls the cluster; by default the same as the host.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 63
      additionalProperties: false
    Access:
      type: object
      description: The scope of the portal's permissions, and what will not work.
      properties:
        mode:
          $ref: '#/components/schemas/ModeEnum'
        namespace:
          type: string
          nullable: true
        limits:
          type: array
          items:
            type: string
        outdated:
          type: boolean
          description: The account was created by an earlier portal, with other permissions;
            a new credential updates them.
      required:
      - limits
      - mode
      - namespace
      - outdated
    AccessEnum:
      enum:
      - read
      - write
      - owner
      - granted
      type: string
    AccountRequest:
      type: object
      description: The account fields that a person can change.
      properties:
        name:
          type: string
          maxLength: 120
        time_zone:
          type: string
          minLength: 1
          description: Such as Europe/Berlin. The person's quiet hours follow it.
          maxLength: 60
      additionalProperties: false
    AccountSecurity:
      type: object
      description: The ways in which a person signs in.
      properties:
        has_password:
          type: boolean
        factors:
          type: array
          items:
            $ref: '#/components/schemas/SecondFactor'
        recovery_codes_left:
          type: integer
        providers:
          type: array
          items:
            $ref: '#/components/schemas/OwnProvider'
      required:
      - factors
      - has_password
      - providers
      - recovery_codes_left
    AcknowledgeRequest:
      type: object
      description: Whether the alert is acknowledged.
      properties:
        acknowledged:
          type: boolean
      required:
      - acknowledged
      additionalProperties: false
    ActionChoices:
      type: object
      description: What the provider's actions can be given now.
      properties:
        versions:
          type: array
          items:
            type: string
        rollback_version:
          type: string
          nullable: true
          description: 'Null: there is nothing to roll back.'
        procedures:
          type: array
          items:
            $ref: '#/components/schemas/Procedure'
        components:
          type: array
          items:
            $ref: '#/components/schemas/ManagedComponent'
        volumes:
          type: array
          items:
            $ref: '#/components/schemas/ManagedVolume'
        window:
          allOf:
          - $ref: '#/components/schemas/UpdateWindow'
          nullable: true
          description: The maintenance window that applies.
      required:
      - components
      - procedures
      - rollback_version
      - versions
      - volumes
      - window
    AddCopyRequest:
      type: object
      description: The cluster that gets a copy.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
      required:
      - cluster
      additionalProperties: false
    AddPolicyRequest:
      type: object
      description: A new policy.
      properties:
        spec:
          type: object
          additionalProperties: {}
          description: The fields of its kind, as docs/how-to/automate-a-service.md
            lists them.
        kind:
          type: string
          minLength: 1
          maxLength: 20
      required:
      - kind
      - spec
      additionalProperties: false
    AddressRequest:
      type: object
      description: The main address of a service.
      properties:
        service:
          type: string
          minLength: 1
          description: A Service; {release} stands for the release's name.
          pattern: ^[a-z0-9{]([a-z0-9.{}-]{0,251}[a-z0-9}])?$
        port:
          type: integer
          maximum: 65535
          minimum: 1
        protocol:
          $ref: '#/components/schemas/ProtocolEnum'
      required:
      - port
      - service
      additionalProperties: false
    AdmitsEnum:
      enum:
      - 'off'
      - open
      - domains
      type: string
    AdoptRequest:
      type: object
      description: The release to adopt.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 53
          pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
        namespace:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
        take_over:
          type: boolean
          default: false
          description: Adopt it from another portal, which then stops managing it.
      required:
      - name
      - namespace
      additionalProperties: false
    Adoption:
      type: object
      description: The adoption of a package's newest version.
      properties:
        package:
          type: string
        newest:
          type: string
        on_newest:
          type: integer
        installs:
          type: integer
        weeks:
          type: array
          items:
            $ref: '#/components/schemas/AdoptionWeek'
      required:
      - installs
      - newest
      - on_newest
      - package
      - weeks
    AdoptionList:
      type: object
      description: The packages of a provider, by name.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Adoption'
      required:
      - results
    AdoptionWeek:
      type: object
      description: The number of services on each version at one point in time.
      properties:
        at:
          type: string
          format: date-time
        versions:
          type: object
          additionalProperties:
            type: integer
      required:
      - at
      - versions
    AgentOptionsRequest:
      type: object
      description: 'Options for the agent''s connection to the portal: an HTTP proxy,
        or a custom CA.'
      properties:
        proxy:
          oneOf:
          - type: string
            maxLength: 500
            pattern: ^https?://[^\s/]+/?$
          - type: string
            maxLength: 0
        no_proxy:
          type: string
          maxLength: 1000
        ca:
          type: string
          maxLength: 100000
      additionalProperties: false
    Alert:
      type: object
      description: One cause that needs attention. A cluster-wide alert has no service
        and lists some of the affected services.
      properties:
        id:
          type: string
          format: uuid
        state:
          $ref: '#/components/schemas/AlertStateEnum'
        severity:
          $ref: '#/components/schemas/AlertSeverityEnum'
        source:
          type: string
        code:
          type: string
        title:
          type: string
        detail:
          type: string
        next:
          type: string
        cluster:
          allOf:
          - $ref: '#/components/schemas/AlertSubject'
          nullable: true
          readOnly: true
        service:
          allOf:
          - $ref: '#/components/schemas/AlertService'
          nullable: true
          readOnly: true
        page:
          type: string
          description: Path of the alert's page, unless that is the page of its service
            or cluster.
        link:
          type: string
          description: For an alert from Alertmanager, the external URL of its source.
        affected:
          type: array
          items:
            $ref: '#/components/schemas/AlertSubject'
        affected_count:
          type: integer
        started_at:
          type: string
          format: date-time
        resolved_at:
          type: string
          format: date-time
          nullable: true
        changed_at:
          type: string
          format: date-time
        acknowledged_at:
          type: string
          format: date-time
          nullable: true
        acknowledged_by:
          type: string
          format: email
          nullable: true
        muted_until:
          type: string
          format: date-time
          nullable: true
          description: Return when the last matching mute ends.
          readOnly: true
        unsteady:
          type: boolean
        metrics:
          allOf:
          - $ref: '#/components/schemas/AlertMetrics'
          nullable: true
          readOnly: true
      required:
      - acknowledged_at
      - affected
      - affected_count
      - changed_at
      - cluster
      - code
      - detail
      - id
      - link
      - metrics
      - muted_until
      - next
      - page
      - resolved_at
      - service
      - severity
      - source
      - started_at
      - state
      - title
      - unsteady
    AlertDetail:
      type: object
      description: An alert with its notifications.
      properties:
        id:
          type: string
          format: uuid
        state:
          $ref: '#/components/schemas/AlertStateEnum'
        severity:
          $ref: '#/components/schemas/AlertSeverityEnum'
        source:
          type: string
        code:
          type: string
        title:
          type: string
        detail:
          type: string
        next:
          type: string
        cluster:
          allOf:
          - $ref: '#/components/schemas/AlertSubject'
          nullable: true
          readOnly: true
        service:
          allOf:
          - $ref: '#/components/schemas/AlertService'
          nullable: true
          readOnly: true
        page:
          type: string
          description: Path of the alert's page, unless that is the page of its service
            or cluster.
        link:
          type: string
          description: For an alert from Alertmanager, the external URL of its source.
        affected:
          type: array
          items:
            $ref: '#/components/schemas/AlertSubject'
        affected_count:
          type: integer
        started_at:
          type: string
          format: date-time
        resolved_at:
          type: string
          format: date-time
          nullable: true
        changed_at:
          type: string
          format: date-time
        acknowledged_at:
          type: string
          format: date-time
          nullable: true
        acknowledged_by:
          type: string
          format: email
          nullable: true
        muted_until:
          type: string
          format: date-time
          nullable: true
          description: Return when the last matching mute ends.
          readOnly: true
        unsteady:
          type: boolean
        metrics:
          allOf:
          - $ref: '#/components/schemas/AlertMetrics'
          nullable: true
          readOnly: true
        notices:
          type: array
          items:
            $ref: '#/components/schemas/Notice'
          readOnly: true
      required:
      - acknowledged_at
      - affected
      - affected_count
      - changed_at
      - cluster
      - code
      - detail
      - id
      - link
      - metrics
      - muted_until
      - next
      - notices
      - page
      - resolved_at
      - service
      - severity
      - source
      - started_at
      - state
      - title
      - unsteady
    AlertMetrics:
      type: object
      description: The time range of a service's metrics around the start of an alert.
      properties:
        from:
          type: string
          format: date-time
        to:
          type: string
          format: date-time
      required:
      - from
      - to
    AlertPage:
      type: object
      description: A page of AlertOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Alert'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    AlertRule:
      type: object
      description: An alert rule. `detail` says what triggered it, or why it is not
        evaluated.
      properties:
        name:
          type: string
        summary:
          type: string
        severity:
          $ref: '#/components/schemas/AlertSeverityEnum'
        seconds:
          type: integer
          description: How long the expression must be true before the alert opens.
        state:
          $ref: '#/components/schemas/AlertRuleStateEnum'
        detail:
          type: string
        setting:
          type: string
          description: The value that must be true for it to be evaluated.
      required:
      - detail
      - name
      - seconds
      - setting
      - severity
      - state
      - summary
    AlertRuleStateEnum:
      enum:
      - inactive
      - pending
      - firing
      - 'off'
      - refused
      type: string
    AlertRules:
      type: object
      description: The alert rules of a service. If they are not evaluated, `detail`
        says why.
      properties:
        state:
          $ref: '#/components/schemas/AlertRulesStateEnum'
        detail:
          type: string
        evaluated_at:
          type: string
          format: date-time
          nullable: true
        rules:
          type: array
          items:
            $ref: '#/components/schemas/AlertRule'
      required:
      - detail
      - evaluated_at
      - rules
      - state
    AlertRulesStateEnum:
      enum:
      - ready
      - none
      - waiting
      - unreachable
      - not_installed
      - simulated
      type: string
    AlertService:
      type: object
      description: The service that an alert is about.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        package:
          type: string
      required:
      - id
      - name
      - package
    AlertSeverityEnum:
      enum:
      - critical
      - warning
      - info
      type: string
    AlertStateEnum:
      enum:
      - open
      - resolved
      type: string
    AlertSubject:
      type: object
      description: A cluster or a service that an alert is about.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    AllowPreviewRequest:
      type: object
      description: The permission for one commit of a fork or a bot.
      properties:
        commit:
          type: string
          minLength: 1
          description: The commit that you have read, or its beginning.
          pattern: ^[0-9a-f]{7,64}$
        trusted:
          type: boolean
          default: false
          description: Give it the secrets and the data of other previews.
      required:
      - commit
      additionalProperties: false
    Amounts:
      type: object
      description: The total usage, requests and limits of the service's pods; null
        where unknown.
      properties:
        used:
          type: number
          format: double
          nullable: true
        requested:
          type: number
          format: double
          nullable: true
        limit:
          type: number
          format: double
          nullable: true
      required:
      - limit
      - requested
      - used
    AppPromotion:
      type: object
      description: The image of one app, before and after.
      properties:
        name:
          type: string
        before:
          type: string
        after:
          type: string
        commit:
          type: string
          default: ''
        message:
          type: string
          default: ''
      required:
      - after
      - before
      - name
    ApplySetRequest:
      type: object
      description: The files of a set, as docs/reference/set-files.md describes them.
      properties:
        files:
          type: array
          items:
            $ref: '#/components/schemas/SetFileRequest'
          maxItems: 1000
          minItems: 1
        secrets:
          type: object
          additionalProperties:
            type: string
          description: 'The text of each {$env: NAME}, by name.'
        name:
          type: string
          minLength: 1
          description: The set's name, if no document gives it.
          pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
        prune:
          type: boolean
          description: Uninstall what the set created and no file has.
        allow_empty:
          type: boolean
          description: Prune even if the files have no service.
        take_over:
          type: boolean
          description: Adopt services that belong to another set.
        dry_run:
          type: boolean
          description: Only return the plan.
      required:
      - files
      additionalProperties: false
    AppointOwnerRequest:
      type: object
      description: The address of an existing account.
      properties:
        email:
          type: string
          minLength: 1
          maxLength: 254
      required:
      - email
      additionalProperties: false
    ApprovalDecisionRequest:
      type: object
      description: The comment for the requester and the audit trail.
      properties:
        comment:
          type: string
          maxLength: 300
      additionalProperties: false
    ApprovalRuleRequest:
      type: object
      description: Whether installing, changing, deleting and revealing credentials
        on a cluster require approval.
      properties:
        is_required:
          type: boolean
      required:
      - is_required
      additionalProperties: false
    ApprovalStateEnum:
      enum:
      - waiting
      - approved
      - rejected
      - withdrawn
      - outdated
      - expired
      type: string
    ApproveModelRequest:
      type: object
      description: A version, and the content that was reviewed.
      properties:
        version:
          type: integer
          maximum: 2147483647
          minimum: 1
          description: Its number in the registry.
        comment:
          type: string
          maxLength: 300
        digest:
          type: string
          description: As the list of versions shows it.
          maxLength: 64
      required:
      - digest
      - version
      additionalProperties: false
    AskSupportRequest:
      type: object
      description: What is wrong, and what the provider may see for how long.
      properties:
        text:
          type: string
          minLength: 1
          maxLength: 4000
        hours:
          type: integer
          maximum: 336
          minimum: 1
          default: 24
        shows_logs:
          type: boolean
          default: false
      required:
      - text
      additionalProperties: false
    Attention:
      type: object
      description: An item that needs attention.
      properties:
        kind:
          type: string
        title:
          type: string
        detail:
          type: string
        since:
          type: string
          format: date-time
          nullable: true
        action:
          $ref: '#/components/schemas/AttentionAction'
        service:
          $ref: '#/components/schemas/AttentionSubject'
        stack:
          $ref: '#/components/schemas/AttentionSubject'
        cluster:
          $ref: '#/components/schemas/AttentionSubject'
        operation:
          $ref: '#/components/schemas/AttentionOperation'
        affected:
          type: array
          items:
            $ref: '#/components/schemas/AttentionSubject'
          description: Unhealthy services that depend on it.
        environment:
          type: string
          description: That of its service, as PROJECT/ENVIRONMENT.
        key:
          type: string
          description: Only an item that can be dismissed has one.
      required:
      - action
      - detail
      - kind
      - since
      - title
    AttentionAction:
      type: object
      description: The page that helps with an item.
      properties:
        label:
          type: string
        href:
          type: string
      required:
      - href
      - label
    AttentionList:
      type: object
      description: Failures, approvals and gaps in protection, most urgent first.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Attention'
        has_dismissed:
          type: boolean
        first_steps:
          allOf:
          - $ref: '#/components/schemas/FirstSteps'
          nullable: true
          description: Null once all are done, or after 30 days.
      required:
      - has_dismissed
      - results
    AttentionOperation:
      type: object
      description: The operation that failed.
      properties:
        id:
          type: string
          format: uuid
        kind:
          type: string
      required:
      - id
      - kind
    AttentionSubject:
      type: object
      description: The service, stack or cluster that an item is about.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    Audit:
      type: object
      description: 'An entry of the audit trail: who did what to which object, and
        when.'
      properties:
        id:
          type: string
          format: uuid
        at:
          type: string
          format: date-time
        actor:
          allOf:
          - $ref: '#/components/schemas/AuditActor'
          nullable: true
        action:
          type: string
        subject:
          $ref: '#/components/schemas/AuditSubject'
        detail:
          type: object
          additionalProperties: {}
      required:
      - action
      - actor
      - at
      - detail
      - id
      - subject
    AuditActor:
      type: object
      description: The person who performed the action.
      properties:
        email:
          type: string
          format: email
      required:
      - email
    AuditPage:
      type: object
      description: A page of AuditOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Audit'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    AuditSubject:
      type: object
      description: The object of the action.
      properties:
        type:
          type: string
        id:
          type: string
          format: uuid
          nullable: true
        name:
          type: string
      required:
      - id
      - name
      - type
    Automation:
      type: object
      description: The automation of a service.
      properties:
        pause:
          allOf:
          - $ref: '#/components/schemas/Pause'
          nullable: true
        policies:
          type: array
          items:
            $ref: '#/components/schemas/Policy'
        overrides:
          type: array
          items:
            $ref: '#/components/schemas/Override'
        actions:
          type: array
          items:
            $ref: '#/components/schemas/PolicyAction'
          description: The newest ones.
        options:
          type: object
          additionalProperties: {}
          description: The kinds of policy that apply to the service, each with its
            choices.
      required:
      - actions
      - options
      - overrides
      - pause
      - policies
    AutomationSwitch:
      type: object
      description: The switch of an organization or a cluster. A cluster's policies
        also rest while its organization is paused.
      properties:
        paused:
          type: boolean
        pause:
          allOf:
          - $ref: '#/components/schemas/Pause'
          nullable: true
          description: The pause that is in effect, if any.
      required:
      - pause
      - paused
    Availability:
      type: object
      description: How much of the last days a service was up. Time in which it was
        suspended or not observed does not count.
      properties:
        days:
          type: integer
        percent:
          type: number
          format: double
          nullable: true
          description: Of the observed time; null when there is none.
        observed_seconds:
          type: integer
        down_seconds:
          type: integer
      required:
      - days
      - down_seconds
      - observed_seconds
      - percent
    BackedUpService:
      type: object
      description: A service in the list of backups.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        title:
          type: string
        cluster:
          $ref: '#/components/schemas/ClusterRef'
        namespace:
          type: string
      required:
      - cluster
      - id
      - name
      - namespace
      - title
    Backup:
      type: object
      description: One backup.
      properties:
        at:
          type: string
          format: date-time
        detail:
          type: string
      required:
      - at
      - detail
    BackupHooks:
      type: object
      description: The hooks that a person has set; all is empty without them.
      properties:
        export_command:
          type: string
          default: ''
        import_command:
          type: string
          default: ''
        container:
          type: string
          default: ''
    BackupHooksRequest:
      type: object
      description: Shell commands that run with the image, variables and Secrets of
        a container. $HOST is the service's address.
      properties:
        export_command:
          type: string
          minLength: 1
          description: Writes the data to standard output.
          maxLength: 4000
          pattern: ^[!-~][ -~\n]*$
        import_command:
          type: string
          minLength: 1
          description: Loads standard input into $HOST.
          maxLength: 4000
          pattern: ^[!-~][ -~\n]*$
        container:
          type: string
          minLength: 1
          description: The export replaces only its volumes. By default, all.
          maxLength: 63
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      required:
      - export_command
      - import_command
      additionalProperties: false
    BackupList:
      type: object
      description: Backups, newest first. Unless `is_complete`, they are only those
        that were taken through the portal.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Backup'
        is_complete:
          type: boolean
        problem:
          type: string
          description: Why the object store could not be asked.
      required:
      - is_complete
      - problem
      - results
    BackupPaths:
      type: object
      description: The paths of the values that control the backups; empty where the
        package has no such value.
      properties:
        enabled:
          type: string
        destination:
          type: string
        schedule:
          type: string
        keep:
          type: string
      required:
      - destination
      - enabled
      - keep
      - schedule
    BackupScheduleRequest:
      type: object
      description: Whether backups are scheduled.
      properties:
        enabled:
          type: boolean
        schedule:
          type: string
          minLength: 1
          description: Cron, in UTC. Defaults to the current schedule, or to nightly.
          maxLength: 100
          pattern: ^[!-~][ -~]*$
      required:
      - enabled
      additionalProperties: false
    BackupStorage:
      type: object
      description: Where the organization's backups go; all is empty while there is
        no storage.
      properties:
        endpoint:
          type: string
        bucket:
          type: string
        region:
          type: string
        role:
          type: string
          description: Empty with access keys.
      required:
      - bucket
      - endpoint
      - region
    BackupStorageRequest:
      type: object
      description: Either an object store service, whose present credentials are read,
        or any S3 bucket.
      properties:
        service:
          type: string
          format: uuid
        endpoint:
          type: string
          minLength: 1
          maxLength: 300
          pattern: ^https?://[A-Za-z0-9.:\[\]-]+/?$
        bucket:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[a-z0-9][a-z0-9.-]+$
        region:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[A-Za-z0-9-]+$
        access_key_id:
          type: string
          minLength: 1
          maxLength: 256
          pattern: ^[!-~]+$
        secret_access_key:
          type: string
          minLength: 1
          maxLength: 256
          pattern: ^[!-~]+$
        role:
          type: string
          minLength: 1
          description: 'In place of the keys: the ARN of an AWS role that pods assume
            with a token of their cluster.'
          maxLength: 600
          pattern: ^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$
        is_moved:
          type: boolean
          default: false
          description: The existing backups were copied to this bucket.
      additionalProperties: false
    BackupSummary:
      type: object
      description: Whether a service is backed up.
      properties:
        service:
          $ref: '#/components/schemas/BackedUpService'
        state:
          allOf:
          - $ref: '#/components/schemas/BackupSummaryStateEnum'
          description: 'own: by its package, to a bound object store.'
        detail:
          type: string
          description: What is wrong, or why they cannot be turned on.
        last_at:
          type: string
          format: date-time
          nullable: true
        can_restore:
          type: boolean
          description: The backup storage has a backup of it.
        is_continuous:
          type: boolean
          description: Point-in-time recovery is supported.
        note:
          type: string
          description: What its backups leave out.
        drill:
          allOf:
          - $ref: '#/components/schemas/Drill'
          nullable: true
      required:
      - can_restore
      - detail
      - drill
      - last_at
      - service
      - state
    BackupSummaryPage:
      type: object
      description: A page of BackupSummaryOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/BackupSummary'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    BackupSummaryStateEnum:
      enum:
      - 'on'
      - none_yet
      - failing
      - own
      - 'off'
      - uninstalled
      type: string
    Backups:
      type: object
      description: Whether and how a service is backed up. The procedure `backup`
        takes a backup on demand.
      properties:
        state:
          $ref: '#/components/schemas/BackupsStateEnum'
        summary:
          type: string
          description: What the procedure `backup` does.
        last_at:
          type: string
          format: date-time
          nullable: true
          description: The last backup taken through the portal.
        paths:
          allOf:
          - $ref: '#/components/schemas/BackupPaths'
          nullable: true
        destination:
          type: string
          description: The binding Secret of the object store.
        schedule:
          type: string
          description: A cron schedule in UTC.
        keep:
          type: integer
          nullable: true
        restore:
          allOf:
          - $ref: '#/components/schemas/Restore'
          nullable: true
          description: Null when only the procedure `restore` can restore, or nothing.
      required:
      - destination
      - keep
      - last_at
      - paths
      - restore
      - schedule
      - state
      - summary
    BackupsEnum:
      enum:
      - scheduled
      - on_demand
      - procedure
      - none
      type: string
    BackupsStateEnum:
      enum:
      - scheduled
      - on_demand
      - 'off'
      type: string
    Badge:
      type: object
      description: A badge with the number of matching packages that have it.
      properties:
        name:
          type: string
        title:
          type: string
        count:
          type: integer
      required:
      - count
      - name
      - title
    BadgesEnum:
      enum:
      - curated
      - verified
      - signed
      - deprecated
      type: string
    Bindable:
      type: object
      description: |-
        A service that another one can be bound to: `secret` is the value that binds it.

        `namespace` is its namespace, returned with `scope=cluster`. The portal copies a Secret from another namespace.
      properties:
        service:
          type: string
        package:
          type: string
        title:
          type: string
        type:
          type: string
        secret:
          type: string
        namespace:
          type: string
      required:
      - package
      - secret
      - service
      - title
      - type
    BlankEnum:
      enum:
      - ''
    BoundApp:
      type: object
      description: A service that logs in as a user.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    BoundService:
      type: object
      description: A service at the other end of a binding.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        title:
          type: string
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
      required:
      - id
      - name
      - title
      - verdict
    BuildPlan:
      type: object
      description: How a source would be built and started.
      properties:
        commit:
          type: string
        rows:
          type: array
          items:
            $ref: '#/components/schemas/BuildPlanRow'
          description: Empty when the portal cannot read the source; a note says why.
        notes:
          type: array
          items:
            type: string
        variables:
          type: array
          items:
            $ref: '#/components/schemas/BuildPlanVariable'
        needs:
          type: array
          items:
            type: string
          description: The paths of the bindings that the source needs, bound or not.
        problem:
          type: string
          description: Why the build would fail, and what to change.
      required:
      - commit
      - needs
      - notes
      - problem
      - rows
      - variables
    BuildPlanRequest:
      type: object
      description: A source and the settings of the service that it would become.
      properties:
        package:
          type: string
          minLength: 1
          default: webapp
          maxLength: 200
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          description: As for an install, with `source`; with `service`, a merge patch
            of its values.
        name:
          type: string
          minLength: 1
          description: Of the new service. It is refused as by an install.
        service:
          type: string
          format: uuid
          description: An existing service, in place of `package`.
      required:
      - values
      additionalProperties: false
    BuildPlanRow:
      type: object
      description: One choice of a build plan.
      properties:
        title:
          type: string
        value:
          type: string
        file:
          type: string
          description: 'The file that says so. Empty: it is the default.'
        setting:
          type: string
          description: The path of the value that changes it.
      required:
      - file
      - setting
      - title
      - value
    BuildPlanVariable:
      type: object
      description: A variable that the source asks for and the values lack.
      properties:
        name:
          type: string
        value:
          type: string
        is_generated:
          type: boolean
          description: It should be a random secret.
        file:
          type: string
      required:
      - file
      - is_generated
      - name
      - value
    BuildSettings:
      type: object
      description: How an organization builds, without secrets.
      properties:
        registry:
          type: string
        username:
          type: string
        has_password:
          type: boolean
        insecure:
          type: boolean
        mirror:
          type: string
        variable_names:
          type: array
          items:
            type: string
        memory_gib:
          type: integer
        disk_gib:
          type: integer
        allow_public:
          type: boolean
        ca:
          type: string
        proxy:
          type: string
          description: Without its login.
        has_proxy_login:
          type: boolean
        no_proxy:
          type: string
        pull_logins:
          type: array
          items:
            $ref: '#/components/schemas/PullLogin'
        services:
          type: array
          items:
            $ref: '#/components/schemas/RegistryService'
      required:
      - allow_public
      - ca
      - disk_gib
      - has_password
      - has_proxy_login
      - insecure
      - memory_gib
      - mirror
      - no_proxy
      - proxy
      - pull_logins
      - registry
      - services
      - username
      - variable_names
    BuildSettingsRequest:
      type: object
      description: The settings to change; the others stay.
      properties:
        registry:
          description: 'Such as ghcr.io/acme. Empty: a registry service on the cluster
            of each build.'
          oneOf:
          - type: string
            maxLength: 200
            pattern: ^([a-z0-9-]+((\.[a-z0-9-]+)+(:[0-9]{1,5})?|:[0-9]{1,5})(/[a-z0-9][a-z0-9._-]*)*)?$
          - type: string
            maxLength: 0
        username:
          type: string
          maxLength: 200
        password:
          type: string
          maxLength: 8000
        insecure:
          type: boolean
          description: Push by plain HTTP, or with any certificate.
        mirror:
          description: The registry from which builds read base images.
          oneOf:
          - type: string
            maxLength: 200
            pattern: ^((https?://)?[a-z0-9-]+((\.[a-z0-9-]+)+(:[0-9]{1,5})?|:[0-9]{1,5})(/[a-z0-9][a-z0-9._-]*)*)?$
          - type: string
            maxLength: 0
        variables:
          type: object
          additionalProperties:
            type: string
            nullable: true
            maxLength: 4000
          description: Variables of every build, such as PIP_INDEX_URL. Null removes
            one.
        memory_gib:
          type: integer
          maximum: 256
          minimum: 1
        disk_gib:
          type: integer
          maximum: 100
          minimum: 0
          description: 'The disk that a build requests of its node. 0: none.'
        allow_public:
          type: boolean
          description: Push also to a repository that can be read without a login.
        ca:
          type: string
          description: CA certificates in PEM, which builds, polling and backup jobs
            trust besides the public ones.
          maxLength: 100000
        proxy:
          description: The proxy of builds and backup jobs. A login in the URL is
            never shown again.
          oneOf:
          - type: string
            maxLength: 1000
            pattern: ^(https?://([A-Za-z0-9._~%!*+=-]+:[A-Za-z0-9._~%!*+=-]+@)?[A-Za-z0-9.-]+:[0-9]{1,5}/?)?$
          - type: string
            maxLength: 0
        no_proxy:
          description: What they reach without the proxy, besides the Services of
            the cluster.
          oneOf:
          - type: string
            maxLength: 4000
            pattern: ^[A-Za-z0-9.:/*_, -]*$
          - type: string
            maxLength: 0
        logins:
          type: object
          additionalProperties:
            allOf:
            - $ref: '#/components/schemas/PullLoginRequest'
            nullable: true
          description: 'By host: logins for the mirror, base images and the images
            of apps. Null removes one.'
      additionalProperties: false
    ByEnum:
      enum:
      - publisher
      - package
      - rules
      type: string
    CancelImportRequest:
      type: object
      description: How an import is cancelled.
      properties:
        source_is_gone:
          type: boolean
          default: false
          description: 'After a failed attempt: do not clean up the source.'
      additionalProperties: false
    CancelRowRequest:
      type: object
      description: A row of a report.
      properties:
        id:
          type: string
          minLength: 1
          pattern: ^\w[\w.:-]{0,99}$
      required:
      - id
      additionalProperties: false
    CapabilityStateEnum:
      enum:
      - 'yes'
      - partly
      - 'no'
      - not_needed
      type: string
    CardMember:
      type: object
      description: One service of a stack, on its card.
      properties:
        name:
          type: string
        title:
          type: string
        package:
          type: string
        icon_url:
          type: string
      required:
      - icon_url
      - name
      - package
      - title
    Category:
      type: object
      description: A category with the number of packages found in it.
      properties:
        name:
          type: string
        title:
          type: string
        count:
          type: integer
      required:
      - count
      - name
      - title
    CategoryEnum:
      enum:
      - databases
      - streaming
      - compute
      - machine-learning
      - web
      - developer-tools
      - caches
      - storage
      - observability
      - networking
      - security
      - cluster-tools
      - other
      type: string
    Cause:
      type: object
      description: The object at fault and the message that the cluster reported.
      properties:
        kind:
          type: string
        name:
          type: string
        reason:
          type: string
        message:
          type: string
        log_tail:
          type: array
          items:
            type: string
      required:
      - kind
      - log_tail
      - message
      - name
      - reason
    ChangeCopiesRequest:
      type: object
      description: A change for several copies. `values` is a merge patch, so each
        copy keeps what it does not name.
      properties:
        version:
          type: string
          minLength: 1
          maxLength: 60
        plan:
          type: string
          minLength: 1
          maxLength: 40
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
        clusters:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Ids or names, in the order of the stages. By default all copies,
            oldest first.
          maxItems: 100
        watch_seconds:
          type: integer
          maximum: 3600
          minimum: 0
          default: 60
          description: How long a copy must stay healthy before the next one.
      additionalProperties: false
    ChangeOrganizationRequest:
      type: object
      description: A new name, who may open consoles of services, or whether an approval
        takes two people.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
        consoles:
          $ref: '#/components/schemas/ConsolesEnum'
        needs_second_person:
          type: boolean
      minProperties: 1
      additionalProperties: false
    ChangePersonRequest:
      type: object
      description: Changes of an account. Disabling it revokes its tokens and ends
        its sessions; its roles stay.
      properties:
        is_active:
          type: boolean
        is_administrator:
          type: boolean
        is_address_confirmed:
          type: boolean
      minProperties: 1
      additionalProperties: false
    ChangePolicyRequest:
      type: object
      description: The whole new spec of a policy.
      properties:
        spec:
          type: object
          additionalProperties: {}
          description: The fields of its kind, as docs/how-to/automate-a-service.md
            lists them.
      required:
      - spec
      additionalProperties: false
    ChangeRequest:
      type: object
      description: A change of values, plan or version. The values replace all existing
        values.
      properties:
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
        plan:
          type: string
          minLength: 1
          maxLength: 40
        version:
          type: string
          minLength: 1
          maxLength: 60
        sizes:
          allOf:
          - $ref: '#/components/schemas/SizesEnum'
          default: keep
          description: 'With another plan: keep the sizes in the service''s custom
            values, or use those of the plan.'
        hook_seconds:
          type: integer
          maximum: 86400
          minimum: 1
          description: How long each hook of the chart may run, for this service from
            now on.
        use_cluster_settings:
          type: boolean
          description: Take the cluster's current mirrors and SELinux setting. Pods
            may restart.
      additionalProperties: false
    ChangeTeamRequest:
      type: object
      description: A team's new name, role, or whole list of members.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
        role:
          $ref: '#/components/schemas/RoleEnum'
        members:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 254
          maxItems: 1000
      minProperties: 1
      additionalProperties: false
    ChangeTopicRequest:
      type: object
      description: What changes about a topic. Partitions can only be added.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 249
          pattern: ^(?!__)[A-Za-z0-9._-]+$
        partitions:
          type: integer
          maximum: 1000
          minimum: 1
          nullable: true
        settings:
          type: object
          additionalProperties:
            type: string
            nullable: true
            minLength: 1
            maxLength: 1000
            pattern: ^[!-\[\]-~]+$
          description: null removes one.
      required:
      - name
      additionalProperties: false
    ChangedMeanwhile:
      type: object
      description: The error for a change to a service that was modified since the
        client read it, with the edits made since.
      properties:
        type:
          type: string
        title:
          type: string
        status:
          type: integer
        code:
          type: string
        detail:
          type: string
        fields:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
        operation:
          type: string
          format: uuid
        next:
          type: array
          items:
            type: object
            additionalProperties: {}
        generation:
          type: integer
          description: Send it as If-Match with the next change.
        edits:
          type: array
          items:
            $ref: '#/components/schemas/Edit'
      required:
      - code
      - detail
      - edits
      - generation
      - status
      - title
      - type
    Changes:
      type: object
      description: The ids of changed objects; if `everything` is true, reload all
        lists. Pass `id` as `after` to continue.
      properties:
        id:
          type: string
        everything:
          type: boolean
        services:
          type: array
          items:
            type: string
            format: uuid
        operations:
          type: array
          items:
            type: string
            format: uuid
        stacks:
          type: array
          items:
            type: string
            format: uuid
        clusters:
          type: array
          items:
            type: string
            format: uuid
        alerts:
          type: array
          items:
            type: string
            format: uuid
        events:
          type: array
          items:
            type: string
            format: uuid
          description: Services with new Kubernetes events.
        rollouts:
          type: array
          items:
            type: string
            format: uuid
          description: Rollouts of the organization's providers.
        support:
          type: array
          items:
            type: string
            format: uuid
          description: Support requests of the organization, or to one of its providers.
        audit:
          type: array
          items:
            type: string
            format: uuid
          description: New entries of the audit trail.
        repositories:
          type: array
          items:
            type: string
            format: uuid
          description: Repositories that were refreshed.
        joins:
          type: array
          items:
            type: string
            format: uuid
        installs:
          type: array
          items:
            type: string
            format: uuid
          description: Packages of the organization's providers whose installs changed.
        steps:
          type: array
          items:
            type: string
            format: uuid
          description: Child operations whose steps have advanced.
      required:
      - alerts
      - audit
      - clusters
      - events
      - everything
      - id
      - installs
      - joins
      - operations
      - repositories
      - rollouts
      - services
      - stacks
      - steps
      - support
    Channel:
      type: object
      description: 'A channel. Secrets are not shown: `secrets_set` lists the names
        of the secrets that are set.'
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        kind:
          $ref: '#/components/schemas/ChannelKindEnum'
        enabled:
          type: boolean
        settings:
          type: object
          additionalProperties:
            oneOf:
            - type: string
            - type: array
              items:
                type: string
          description: Return the settings; a secret is "" unless this request generated
            it.
          readOnly: true
        secrets_set:
          type: array
          items:
            type: string
          readOnly: true
        secrets_version:
          type: string
          description: Return an opaque string that changes whenever the secrets change.
          readOnly: true
        severities:
          type: array
          items:
            $ref: '#/components/schemas/AlertSeverityEnum'
        clusters:
          type: array
          items:
            type: string
            format: uuid
        packages:
          type: array
          items:
            type: string
        labels:
          type: object
          additionalProperties:
            type: string
        quiet_hours:
          allOf:
          - $ref: '#/components/schemas/QuietHours'
          nullable: true
        failing_since:
          type: string
          format: date-time
          nullable: true
        last_error:
          type: string
        last_delivered_at:
          type: string
          format: date-time
          nullable: true
      required:
      - clusters
      - enabled
      - failing_since
      - id
      - kind
      - labels
      - last_delivered_at
      - last_error
      - name
      - packages
      - quiet_hours
      - secrets_set
      - secrets_version
      - settings
      - severities
    ChannelChangeRequest:
      type: object
      description: Changes to a channel; omitted fields and omitted settings keep
        their values.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
        enabled:
          type: boolean
        settings:
          type: object
          additionalProperties: {}
        severities:
          type: array
          items:
            $ref: '#/components/schemas/AlertSeverityEnum'
        clusters:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 100
        packages:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 100
          maxItems: 100
        labels:
          type: object
          additionalProperties:
            type: string
            minLength: 1
            maxLength: 200
        quiet_hours:
          allOf:
          - $ref: '#/components/schemas/QuietHoursRequest'
          nullable: true
      additionalProperties: false
    ChannelKind:
      type: object
      description: A kind of channel and, if this portal does not offer it, the reason.
      properties:
        kind:
          $ref: '#/components/schemas/ChannelKindEnum'
        available:
          type: boolean
        reason:
          type: string
      required:
      - available
      - kind
      - reason
    ChannelKindEnum:
      enum:
      - email
      - webhook
      - slack
      - teams
      - discord
      - telegram
      - pagerduty
      - alertmanager
      type: string
    ChannelPage:
      type: object
      description: A page of ChannelOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Channel'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ChannelRequest:
      type: object
      description: A new channel. Which settings it takes depends on the kind.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
        enabled:
          type: boolean
          default: true
        settings:
          type: object
          additionalProperties: {}
        severities:
          type: array
          items:
            $ref: '#/components/schemas/AlertSeverityEnum'
        clusters:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 100
        packages:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 100
          maxItems: 100
        labels:
          type: object
          additionalProperties:
            type: string
            minLength: 1
            maxLength: 200
        quiet_hours:
          allOf:
          - $ref: '#/components/schemas/QuietHoursRequest'
          nullable: true
        kind:
          $ref: '#/components/schemas/ChannelKindEnum'
      required:
      - kind
      - name
      additionalProperties: false
    ChartFinding:
      type: object
      description: An error or warning about a chart, with its location if known.
      properties:
        level:
          $ref: '#/components/schemas/ChartFindingLevelEnum'
        file:
          type: string
          description: Relative to the chart's folder; empty when it concerns the
            whole chart.
        line:
          type: integer
          nullable: true
        message:
          type: string
      required:
      - file
      - level
      - line
      - message
    ChartFindingLevelEnum:
      enum:
      - error
      - warning
      type: string
    ChartSecret:
      type: object
      description: A Secret that the chart creates.
      properties:
        name:
          type: string
        keys:
          type: array
          items:
            type: string
      required:
      - keys
      - name
    ChartService:
      type: object
      description: A Service that the chart creates.
      properties:
        name:
          type: string
        ports:
          type: array
          items:
            $ref: '#/components/schemas/ServicePort'
      required:
      - name
      - ports
    ChecksEnum:
      enum:
      - provenance
      - cosign
      type: string
    ChooseUpdatesRequest:
      type: object
      description: Whether updates are installed automatically, and when.
      properties:
        automatic:
          type: boolean
        window:
          allOf:
          - $ref: '#/components/schemas/UpdateWindowRequest'
          nullable: true
        level:
          allOf:
          - $ref: '#/components/schemas/UpdateLevelEnum'
          description: '`rollouts`: any version that the provider rolls out. `patch`,
            `minor`: the newest such version of the package and of its server. When
            left out it stays as it is; at first it is `rollouts`.'
        watch_minutes:
          type: integer
          maximum: 1440
          minimum: 1
          description: How long a patch or minor update is watched. When left out
            it stays as it is.
      required:
      - automatic
      additionalProperties: false
    Chosen:
      type: object
      description: The settings used from a kubeconfig, without secrets.
      properties:
        context:
          type: string
        server:
          type: string
        host:
          type: string
        ca_fingerprint:
          type: string
          nullable: true
        credential:
          $ref: '#/components/schemas/CredentialEnum'
        expires_at:
          type: string
          format: date-time
          nullable: true
        namespace:
          type: string
          nullable: true
      required:
      - ca_fingerprint
      - context
      - credential
      - expires_at
      - host
      - namespace
      - server
    Cluster:
      type: object
      description: A cluster.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        organization:
          type: string
          pattern: ^[-a-zA-Z0-9_]+$
        is_practice:
          type: boolean
        has_simulated_storage:
          type: boolean
          description: Its backups need no bucket.
        is_guest:
          type: boolean
          description: Return whether it is a namespace of a shared cluster.
          readOnly: true
        needs_approval:
          type: boolean
          description: Whether changes and access to credentials require approval.
        server_host:
          type: string
          description: Return the host and port of the API server.
          readOnly: true
        state:
          $ref: '#/components/schemas/ClusterStateEnum'
        access:
          allOf:
          - $ref: '#/components/schemas/Access'
          readOnly: true
        reachability:
          allOf:
          - $ref: '#/components/schemas/Reachability'
          readOnly: true
        credential:
          allOf:
          - $ref: '#/components/schemas/Credential'
          nullable: true
          readOnly: true
        insecure_tls:
          type: boolean
        log_link:
          type: string
          description: The URL of an external log store, with placeholders.
        app_domain:
          type: string
          description: The base domain of new apps' host names.
        app_issuer:
          type: string
          description: The ClusterIssuer of their certificates.
        dns_domain:
          type: string
          description: Overrides the DNS domain of the inventory.
        image_mirror:
          type: string
          description: The registry from which new services pull.
        pypi_mirror:
          type: string
          description: What new services use in place of PyPI.
        maven_mirror:
          type: string
          description: The same for Maven Central.
        inventory:
          allOf:
          - $ref: '#/components/schemas/Inventory'
          nullable: true
          readOnly: true
        services_count:
          type: integer
        shared:
          allOf:
          - $ref: '#/components/schemas/Shared'
          nullable: true
          readOnly: true
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
          readOnly: true
        created_at:
          type: string
          format: date-time
      required:
      - access
      - app_domain
      - app_issuer
      - created_at
      - credential
      - dns_domain
      - id
      - image_mirror
      - insecure_tls
      - inventory
      - is_guest
      - is_practice
      - log_link
      - maven_mirror
      - name
      - needs_approval
      - operation
      - organization
      - pypi_mirror
      - reachability
      - server_host
      - services_count
      - shared
      - state
    ClusterName:
      type: object
      description: A summary of a cluster.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        is_practice:
          type: boolean
      required:
      - id
      - is_practice
      - name
    ClusterPage:
      type: object
      description: A page of ClusterOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Cluster'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ClusterRef:
      type: object
      description: A reference to a cluster.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        is_practice:
          type: boolean
        reachable:
          type: boolean
          nullable: true
      required:
      - id
      - is_practice
      - name
    ClusterShare:
      type: object
      description: A namespace that one organization, the host, offers to another,
        the guest.
      properties:
        id:
          type: string
          format: uuid
        host:
          type: string
        guest:
          type: string
          nullable: true
          description: Null if that organization was deleted.
        cluster:
          type: string
          description: The host's name of the cluster.
        namespace:
          type: string
        state:
          allOf:
          - $ref: '#/components/schemas/ClusterShareStateEnum'
          readOnly: true
        registration:
          type: string
          format: uuid
          nullable: true
          description: The guest's cluster.
        quota:
          $ref: '#/components/schemas/ShareQuota'
        usage:
          allOf:
          - $ref: '#/components/schemas/ShareUsage'
          readOnly: true
        packages:
          type: array
          items:
            type: string
        pod_security:
          $ref: '#/components/schemas/PodSecurityEnum'
        domain:
          type: string
        networks:
          type: array
          items:
            type: string
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
          readOnly: true
      required:
      - cluster
      - domain
      - guest
      - host
      - id
      - namespace
      - networks
      - operation
      - packages
      - pod_security
      - quota
      - registration
      - state
      - usage
    ClusterSharePage:
      type: object
      description: A page of ClusterShareOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ClusterShare'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ClusterShareStateEnum:
      enum:
      - preparing
      - offered
      - accepted
      - ending
      type: string
    ClusterStateEnum:
      enum:
      - registering
      - registered
      - failed
      - removing
      type: string
    ClusterTotal:
      type: object
      description: The services on a cluster.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        is_practice:
          type: boolean
        state:
          type: string
        reachable:
          type: boolean
          nullable: true
        counts:
          $ref: '#/components/schemas/VerdictCounts'
      required:
      - counts
      - id
      - is_practice
      - name
      - reachable
      - state
    CompleteSignUpRequest:
      type: object
      description: A sign-up link, with the new account and the name of its organization.
      properties:
        secret:
          type: string
          minLength: 1
          description: The part of the link after `#`.
          maxLength: 200
        name:
          type: string
          default: ''
          maxLength: 120
        organization:
          type: string
          minLength: 1
          maxLength: 80
        password:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - organization
      - password
      - secret
      additionalProperties: false
    Conformance:
      type: object
      description: The run of the conformance tests that the provider has published
        with a version.
      properties:
        plan:
          type: string
        plan_title:
          type: string
        promises:
          type: array
          items:
            type: string
          readOnly: true
        caveats:
          type: array
          items:
            type: string
          readOnly: true
        tested_at:
          type: string
          format: date-time
        kubernetes:
          type: string
        checks:
          type: array
          items:
            $ref: '#/components/schemas/ConformanceCheck'
      required:
      - caveats
      - checks
      - kubernetes
      - plan
      - plan_title
      - promises
      - tested_at
    ConformanceCheck:
      type: object
      description: One test. The figures are null if the test client did not get as
        far as reading its writes back.
      properties:
        name:
          type: string
        title:
          type: string
          description: Return what the check does.
          readOnly: true
        outcome:
          $ref: '#/components/schemas/ConformanceOutcomeEnum'
        detail:
          type: string
          description: Why it failed or was not run.
        acknowledged:
          type: integer
          nullable: true
        lost:
          type: integer
          nullable: true
        pause_seconds:
          type: number
          format: double
          nullable: true
          description: The longest time between two writes.
      required:
      - acknowledged
      - detail
      - lost
      - name
      - outcome
      - pause_seconds
      - title
    ConformanceOutcomeEnum:
      enum:
      - passed
      - failed
      - not_checked
      type: string
    Connect:
      type: object
      description: How to connect; `credentials` is null until revealed, and `public`
        has the entries that are not secret.
      properties:
        endpoints:
          type: array
          items:
            $ref: '#/components/schemas/Endpoint'
        credential_keys:
          type: array
          items:
            type: string
        public:
          type: object
          additionalProperties:
            type: string
        credentials:
          type: object
          additionalProperties:
            type: string
          nullable: true
        snippets:
          type: array
          items:
            $ref: '#/components/schemas/Snippet'
        port_forward:
          type: string
        domain:
          allOf:
          - $ref: '#/components/schemas/Domain'
          nullable: true
          description: null where the package cannot be exposed on a domain.
        is_found:
          type: boolean
          description: Whether the address and login were auto-detected because the
            package declares none.
      required:
      - credential_keys
      - credentials
      - domain
      - endpoints
      - is_found
      - port_forward
      - public
      - snippets
    Console:
      type: object
      description: An interactive program in a container.
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        places:
          type: array
          items:
            $ref: '#/components/schemas/ConsolePlace'
      required:
      - name
      - places
      - summary
      - title
    ConsolePlace:
      type: object
      description: A container in which a console may run.
      properties:
        pod:
          type: string
        container:
          type: string
        running:
          type: boolean
      required:
      - container
      - pod
      - running
    Consoles:
      type: object
      description: The consoles of a service. `refusal` says why the requesting user
        may not open them.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Console'
        one_off:
          type: boolean
          description: Whether a command can run in a separate pod.
        refusal:
          type: string
        idle_minutes:
          type: integer
      required:
      - idle_minutes
      - one_off
      - refusal
      - results
    ConsolesEnum:
      enum:
      - members
      - owners
      - nobody
      type: string
    Context:
      type: object
      description: A context to choose.
      properties:
        name:
          type: string
        cluster:
          type: string
        user:
          type: string
        namespace:
          type: string
        server:
          type: string
      required:
      - cluster
      - name
      - namespace
      - server
      - user
    Conversion:
      type: object
      description: A change of the server's major version.
      properties:
        current:
          type: string
        target:
          type: string
        summary:
          type: string
          description: What the upgrade does.
        loses:
          type: string
          description: What a rollback loses.
      required:
      - current
      - loses
      - summary
      - target
    Copies:
      type: object
      description: A service on all its clusters, oldest first.
      properties:
        refusal:
          type: string
          description: Why it cannot have copies; empty when it can.
        results:
          type: array
          items:
            $ref: '#/components/schemas/Copy'
        change:
          allOf:
          - $ref: '#/components/schemas/StagedChange'
          nullable: true
      required:
      - change
      - refusal
      - results
    Copy:
      type: object
      description: The service on one cluster.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        organization:
          type: string
        cluster:
          allOf:
          - $ref: '#/components/schemas/ClusterRef'
          readOnly: true
        namespace:
          type: string
        package:
          allOf:
          - $ref: '#/components/schemas/ServicePackage'
          readOnly: true
        version:
          type: string
        version_state:
          $ref: '#/components/schemas/VersionStateEnum'
        version_reason:
          type: string
          description: Why its provider deprecated or withdrew the version.
        successor:
          type: string
          description: 'The replacement that its provider recommends: a version or
            a package.'
        channel:
          type: string
          nullable: true
          description: The release channel that the service follows.
        server_version:
          type: string
          description: Return the version of the server itself; `version` is that
            of its package. Empty when it is not known.
          readOnly: true
        plan:
          type: string
        desired:
          allOf:
          - $ref: '#/components/schemas/Desired'
          readOnly: true
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
        health:
          allOf:
          - $ref: '#/components/schemas/Health'
          readOnly: true
        availability:
          allOf:
          - $ref: '#/components/schemas/Availability'
          nullable: true
          readOnly: true
        scaling:
          type: array
          items:
            $ref: '#/components/schemas/Scaling'
          readOnly: true
        costs:
          type: array
          items:
            $ref: '#/components/schemas/Cost'
          readOnly: true
        labels:
          type: object
          additionalProperties:
            type: string
        update:
          allOf:
          - $ref: '#/components/schemas/Update'
          nullable: true
          readOnly: true
        state:
          $ref: '#/components/schemas/ServiceStateEnum'
        installed:
          type: boolean
        is_standby:
          type: boolean
          description: Return whether it is a read-only standby of another service.
          readOnly: true
        has_variables:
          type: boolean
          description: Return whether it runs its user's own program, whose variables
            are the values `env` and `secrets`.
          readOnly: true
        has_scheduled_commands:
          type: boolean
          description: Return whether it is an app with at least one scheduled command.
          readOnly: true
        has_runs:
          type: boolean
          description: 'Return whether it has a run history: it is a job, or can have
            scheduled commands.'
          readOnly: true
        is_job:
          type: boolean
          description: Return whether it does nothing but its runs.
          readOnly: true
        has_model_versions:
          type: boolean
          description: Return whether it serves versions of a model.
          readOnly: true
        has_access:
          type: boolean
          description: Return whether it has users, or lists its databases, topics,
            buckets or keyspaces.
          readOnly: true
        data_kept:
          type: array
          items:
            $ref: '#/components/schemas/KeptClaim'
        deletion_protection:
          type: boolean
        restorable_until:
          type: string
          format: date-time
          nullable: true
          description: Return the time until which its uninstall can be undone; null
            when it cannot.
          readOnly: true
        has_deployments:
          type: boolean
          description: Return whether it is built from source.
          readOnly: true
        delete_data_at:
          type: string
          format: date-time
          nullable: true
          description: When its retained data is deleted.
        stack:
          allOf:
          - $ref: '#/components/schemas/StackRef'
          nullable: true
        managed_by:
          allOf:
          - $ref: '#/components/schemas/ManagedBy'
          nullable: true
        bound_to:
          type: array
          items:
            $ref: '#/components/schemas/BoundService'
          nullable: true
          readOnly: true
        bound_by:
          type: array
          items:
            $ref: '#/components/schemas/BoundService'
          nullable: true
          readOnly: true
        created_at:
          type: string
          format: date-time
        created_by:
          type: string
          format: email
          nullable: true
          readOnly: true
        differences:
          type: array
          items:
            $ref: '#/components/schemas/FieldChange'
          readOnly: true
      required:
      - availability
      - bound_by
      - bound_to
      - cluster
      - costs
      - created_at
      - created_by
      - data_kept
      - delete_data_at
      - desired
      - differences
      - has_access
      - has_deployments
      - has_model_versions
      - has_runs
      - has_scheduled_commands
      - has_variables
      - health
      - id
      - installed
      - is_job
      - is_standby
      - labels
      - name
      - namespace
      - operation
      - organization
      - package
      - plan
      - restorable_until
      - scaling
      - server_version
      - stack
      - state
      - successor
      - update
      - version
      - version_reason
      - version_state
    CopyEnvironmentRequest:
      type: object
      description: A new environment of the same project, with a copy of each service.
      properties:
        cluster:
          type: string
          default: ''
          description: Its id or name; by default the source's.
          maxLength: 63
        data:
          type: boolean
          default: false
          description: Services that have backups start from the latest, except queues.
        data_of:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Services that start from their latest backup in any case, also
            queues.
          maxItems: 100
        empty:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Services that start empty, in spite of `data`.
          maxItems: 100
        scrub:
          type: object
          additionalProperties:
            type: string
            minLength: 1
            maxLength: 10000
          description: By service, a shell command that runs in its pod before others
            start. If it fails, the data is deleted.
        share:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Services that are not copied. The copies use their originals.
          maxItems: 100
        secrets:
          type: boolean
          default: true
          description: Copy the secrets that people gave, such as API keys.
        variables:
          type: object
          additionalProperties:
            type: string
            maxLength: 65536
          description: Its own variables. By NAME, for the apps that have it or else
            for all; or by SERVICE/NAME.
        secret_variables:
          type: object
          additionalProperties:
            type: string
            maxLength: 65536
          description: Its own secrets, named like `variables`.
        accept_credentials:
          type: boolean
          default: false
          description: Run workers and release commands also with the source's credentials.
        keep_plans:
          type: boolean
          default: false
          description: Otherwise services get their smallest plan.
        name:
          type: string
          minLength: 1
          maxLength: 63
        namespace:
          type: string
          default: ''
          description: By default PROJECT-NAME.
          maxLength: 63
        dry_run:
          type: boolean
          default: false
      required:
      - name
      additionalProperties: false
    Corrections:
      type: object
      description: A version as people see it, with its corrections.
      properties:
        version:
          type: string
        state:
          $ref: '#/components/schemas/VersionStateEnum'
        corrections:
          type: object
          additionalProperties: {}
          description: In the request format; empty when there are none.
        since:
          type: string
          description: The version that they were made for.
        unfit:
          type: array
          items:
            $ref: '#/components/schemas/Unfit'
        title:
          type: string
        summary:
          type: string
        category:
          type: string
        keywords:
          type: array
          items:
            type: string
        icon:
          type: string
          description: An SVG; empty when the chart has none.
        form:
          $ref: '#/components/schemas/Form'
        connect:
          $ref: '#/components/schemas/ShownConnect'
      required:
      - category
      - connect
      - corrections
      - form
      - icon
      - keywords
      - since
      - state
      - summary
      - title
      - unfit
      - version
    CorrectionsRequest:
      type: object
      description: All corrections of a version. Omitted fields keep the chart's settings.
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 80
        summary:
          type: string
          minLength: 1
          maxLength: 300
        category:
          $ref: '#/components/schemas/CategoryEnum'
        keywords:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 40
          maxItems: 20
        icon:
          type: string
          minLength: 1
          description: An SVG.
          maxLength: 65536
        fields:
          type: array
          items:
            $ref: '#/components/schemas/FieldCorrectionRequest'
          description: Form fields in display order; the chart's other fields follow
            them.
        defaults:
          type: object
          additionalProperties: {}
          description: Default values for new services; the plan and the user override
            them.
        address:
          $ref: '#/components/schemas/AddressRequest'
        login:
          $ref: '#/components/schemas/LoginRequest'
      additionalProperties: false
    Cost:
      type: object
      description: 'A resource request of a service: `each` is the amount of `unit`,
        requested `times` times.'
      properties:
        unit:
          $ref: '#/components/schemas/CostUnitEnum'
        each:
          type: string
        times:
          type: integer
      required:
      - each
      - times
      - unit
    CostUnitEnum:
      enum:
      - cpu
      - memory
      - disk
      - gpu
      type: string
    CreateDatabaseRequest:
      type: object
      description: A new database.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 63
        app:
          description: '[NAMESPACE/]NAME of the app whose next binding gets it, in
            place of the main database.'
          oneOf:
          - type: string
            default: ''
            pattern: ^([a-z0-9-]{1,63}/)?[a-z0-9-]{1,63}$
          - type: string
            maxLength: 0
      required:
      - name
      additionalProperties: false
    CreateStandbyRequest:
      type: object
      description: Where the standby runs. By default it has the name and namespace
        of its source.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
        name:
          type: string
          minLength: 1
          maxLength: 53
        namespace:
          type: string
          minLength: 1
          maxLength: 63
      required:
      - cluster
      additionalProperties: false
    CreateTopicRequest:
      type: object
      description: A new topic. It has the service's default number of replicas.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 249
          pattern: ^(?!__)[A-Za-z0-9._-]+$
        partitions:
          type: integer
          maximum: 1000
          minimum: 1
          nullable: true
        settings:
          type: object
          additionalProperties:
            type: string
            minLength: 1
            maxLength: 1000
            pattern: ^[!-\[\]-~]+$
          description: Such as retention.ms.
      required:
      - name
      additionalProperties: false
    CreateUserRequest:
      type: object
      description: A new user.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 63
        access:
          allOf:
          - $ref: '#/components/schemas/AccessEnum'
          default: write
          description: 'An owner also creates and drops tables. Granted: only what
            SQL grants it.'
        database:
          type: string
          default: ''
          description: By default the main one.
          maxLength: 63
        options:
          type: object
          additionalProperties:
            type: string
            maxLength: 4000
          description: By name, among those that the list of users offers. Commas
            separate the items of a list.
      required:
      - name
      additionalProperties: false
    Credential:
      type: object
      description: The kind, expiry and last renewal of the portal's credential; never
        the secret itself.
      properties:
        kind:
          type: string
        expires_at:
          type: string
          format: date-time
          nullable: true
        renewed_at:
          type: string
          format: date-time
          nullable: true
      required:
      - expires_at
      - kind
      - renewed_at
    CredentialEnum:
      enum:
      - token
      - client-certificate
      type: string
    Customer:
      type: object
      description: An organization that runs or ran a provider's packages. Simulated
        and temporary services are not counted.
      properties:
        organization:
          type: string
        organization_name:
          type: string
        installs:
          type: integer
        managed_services:
          type: integer
        open_incidents:
          type: integer
        availability:
          allOf:
          - $ref: '#/components/schemas/ServiceLevel'
          description: In the last 30 days.
      required:
      - availability
      - installs
      - managed_services
      - open_incidents
      - organization
      - organization_name
    CustomerPage:
      type: object
      description: A page of CustomerOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Customer'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    CustomerUsage:
      type: object
      description: An organization's usage of one plan of a package.
      properties:
        hours:
          type: number
          format: double
          description: Hours of the plan.
        cpu_hours:
          type: number
          format: double
          description: Requested cores × hours.
        memory_gib_hours:
          type: number
          format: double
        storage_gib_hours:
          type: number
          format: double
        costs:
          type: array
          items:
            $ref: '#/components/schemas/Money'
        organization:
          type: string
        package:
          type: string
        plan:
          type: string
      required:
      - costs
      - cpu_hours
      - hours
      - memory_gib_hours
      - organization
      - package
      - plan
      - storage_gib_hours
    CutEnum:
      enum:
      - health
      - operation
      - alert
      - failover
      - event
      - restart
      type: string
    DaysEnum:
      enum:
      - mon
      - tue
      - wed
      - thu
      - fri
      - sat
      - sun
      type: string
    DeclineRequest:
      type: object
      description: The reason for declining a public listing, shown to the provider.
      properties:
        message:
          type: string
          default: ''
          maxLength: 500
      additionalProperties: false
    DeleteDataRequest:
      type: object
      description: The name of the service as confirmation, since its data is deleted
        permanently.
      properties:
        confirm:
          type: string
          minLength: 1
          maxLength: 63
      required:
      - confirm
      additionalProperties: false
    DeleteDatabaseRequest:
      type: object
      description: The deletion of a database.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 63
        confirm:
          type: string
          default: ''
          description: Its name, typed again.
          maxLength: 63
        skip_backup:
          type: boolean
          default: false
      required:
      - name
      additionalProperties: false
    DeleteTopicRequest:
      type: object
      description: The deletion of a topic.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 249
          pattern: ^(?!__)[A-Za-z0-9._-]+$
        confirm:
          type: string
          default: ''
          description: Its name, typed again.
          maxLength: 249
        skip_backup:
          type: boolean
          default: false
      required:
      - name
      additionalProperties: false
    DeleteVolumeRequest:
      type: object
      description: The name of the volume as confirmation, since its data is deleted
        permanently.
      properties:
        confirm:
          type: string
          minLength: 1
          maxLength: 253
      required:
      - confirm
      additionalProperties: false
    DeletionProtectionRequest:
      type: object
      description: Whether the service is protected.
      properties:
        enabled:
          type: boolean
      required:
      - enabled
      additionalProperties: false
    Delivered:
      type: object
      description: The delivery result of a test message.
      properties:
        delivered:
          type: boolean
        detail:
          type: string
      required:
      - delivered
      - detail
    DeployOnPush:
      type: object
      description: How pushes are noticed.
      properties:
        webhook:
          type: boolean
        poll:
          type: boolean
        webhook_url:
          type: string
          description: Return the URL that the git host calls.
          readOnly: true
        polled_at:
          type: string
          format: date-time
          nullable: true
        problem:
          type: string
      required:
      - poll
      - polled_at
      - problem
      - webhook
      - webhook_url
    DeployOnPushRequest:
      type: object
      description: How pushes are noticed; what is left out stays.
      properties:
        webhook:
          type: boolean
        poll:
          type: boolean
          description: Ask the git host every minute.
      additionalProperties: false
    DeployRequest:
      type: object
      description: What to change with the deployment.
      properties:
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          description: A merge patch.
      additionalProperties: false
    Deployment:
      type: object
      description: A build, and what became of its image.
      properties:
        id:
          type: string
          format: uuid
        number:
          type: integer
        state:
          allOf:
          - $ref: '#/components/schemas/DeploymentStateEnum'
          readOnly: true
        trigger:
          $ref: '#/components/schemas/DeploymentTriggerEnum'
        commit:
          type: string
        message:
          type: string
        ref:
          type: string
        builder:
          type: string
        image:
          type: string
          description: Return the image with its digest.
          readOnly: true
        problem:
          type: string
          description: Return the line at which the build failed, or why its image
            did not start.
          readOnly: true
        revision:
          type: integer
          nullable: true
          description: 'Return the revision to roll back to: the last one that worked
            with this image.'
          readOnly: true
        operation:
          type: string
          format: uuid
          nullable: true
        requested_by:
          type: string
          nullable: true
        created_at:
          type: string
          format: date-time
        finished_at:
          type: string
          format: date-time
          nullable: true
      required:
      - builder
      - commit
      - created_at
      - finished_at
      - id
      - image
      - message
      - number
      - operation
      - problem
      - ref
      - requested_by
      - revision
      - state
      - trigger
    DeploymentLog:
      type: object
      description: Lines of a build's log.
      properties:
        lines:
          type: array
          items:
            type: string
        next:
          type: integer
          description: The `after` of the next request.
        is_complete:
          type: boolean
      required:
      - is_complete
      - lines
      - next
    DeploymentPage:
      type: object
      description: A page of DeploymentOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Deployment'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    DeploymentStateEnum:
      enum:
      - queued
      - building
      - deploying
      - live
      - superseded
      - failed
      - cancelled
      type: string
    DeploymentTriggerEnum:
      enum:
      - install
      - change
      - manual
      - webhook
      - poll
      - promotion
      type: string
    DescribeVersionRequest:
      type: object
      description: Changes to a version's state, security notice or release notes.
        Omitted fields are unchanged.
      properties:
        state:
          $ref: '#/components/schemas/VersionStateEnum'
        reason:
          type: string
          maxLength: 500
        successor:
          type: string
          maxLength: 100
        security_notice:
          type: string
          description: Marks a security update; empty removes the notice.
          maxLength: 500
        affected_since:
          type: string
          maxLength: 60
        release_notes:
          type: string
          maxLength: 20000
      additionalProperties: false
    Described:
      type: object
      description: A version with its state and release notes.
      properties:
        version:
          type: string
        app_version:
          type: string
        published_at:
          type: string
          format: date-time
        digest:
          type: string
        state:
          $ref: '#/components/schemas/VersionStateEnum'
        reason:
          type: string
          description: Why it was deprecated or withdrawn.
        successor:
          type: string
          description: The version or package to use in its place.
        security_notice:
          type: string
          description: What it fixes, if it is a security update.
        affected_since:
          type: string
          description: The oldest version with that flaw; empty for all older ones.
        channels:
          type: array
          items:
            type: string
          readOnly: true
        package:
          type: string
        provider:
          type: string
        release_notes:
          type: string
      required:
      - affected_since
      - app_version
      - channels
      - digest
      - package
      - provider
      - published_at
      - reason
      - release_notes
      - security_notice
      - state
      - successor
      - version
    Desired:
      type: object
      description: The desired state of a service.
      properties:
        version:
          type: string
        plan:
          type: string
        generation:
          type: integer
        replicas:
          type: object
          additionalProperties:
            type: integer
        suspended:
          type: boolean
          description: True from Suspend until it is resumed.
      required:
      - generation
      - plan
      - replicas
      - version
    DeviceCodeRequest:
      type: object
      description: The secret of a sign-in.
      properties:
        device_code:
          type: string
          minLength: 1
          maxLength: 100
      required:
      - device_code
      additionalProperties: false
    DeviceLogin:
      type: object
      description: Show `user_code` and the URL to the person, and ask for the token
        with `device_code` every `interval` seconds.
      properties:
        device_code:
          type: string
        user_code:
          type: string
        verification_uri:
          type: string
        expires_in:
          type: integer
        interval:
          type: integer
      required:
      - device_code
      - expires_in
      - interval
      - user_code
      - verification_uri
    DeviceLoginRequest:
      type: object
      description: The name of the program that wants to sign in; its token gets this
        name.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
      required:
      - name
      additionalProperties: false
    DeviceReview:
      type: object
      description: A program that asks to sign in. It chose `name` itself; `address`
        is where its request came from.
      properties:
        code:
          type: string
        name:
          type: string
        address:
          type: string
        created_at:
          type: string
          format: date-time
      required:
      - address
      - code
      - created_at
      - name
    DeviceReviewRequest:
      type: object
      description: The code that the program shows. Without `approve`, the sign-in
        is only looked up.
      properties:
        code:
          type: string
          minLength: 1
          maxLength: 40
        approve:
          type: boolean
      required:
      - code
      additionalProperties: false
    Difference:
      type: object
      description: An object that is deleted, or a field that differs from what the
        service's release applied.
      properties:
        id:
          type: string
        kind:
          type: string
        name:
          type: string
        path:
          type: string
        what:
          $ref: '#/components/schemas/DifferenceWhatEnum'
        live:
          type: string
          nullable: true
          description: As text; null where there is none, and for viewers.
        wanted:
          type: string
          nullable: true
          description: As text; null where there is none, and for viewers.
        manager:
          type: string
          description: The program that wrote it, such as kubectl-edit.
        at:
          type: string
          format: date-time
          nullable: true
          description: When that program last changed the object.
        warning:
          type: string
          description: The risk of reverting it, if any.
        can_revert:
          type: boolean
        state:
          $ref: '#/components/schemas/DifferenceStateEnum'
      required:
      - at
      - can_revert
      - id
      - kind
      - live
      - manager
      - name
      - path
      - state
      - wanted
      - warning
      - what
    DifferenceStateEnum:
      enum:
      - open
      - kept
      - ignored
      type: string
    DifferenceWhatEnum:
      enum:
      - deleted
      - changed
      - added
      - removed
      type: string
    Disk:
      type: object
      description: The disk of the data folder, as seen by the responding process.
      properties:
        path:
          type: string
        size:
          type: integer
          description: Bytes.
        free:
          type: integer
          description: Bytes.
      required:
      - free
      - path
      - size
    DismissalRequest:
      type: object
      description: An item to take off the list.
      properties:
        key:
          type: string
          minLength: 1
          maxLength: 100
      required:
      - key
      additionalProperties: false
    Domain:
      type: object
      description: The domain of a service; empty while it has none. `records` are
        known once it has an address.
      properties:
        host:
          type: string
        issuer:
          type: string
        issuer_kind:
          type: string
        tls_secret:
          type: string
        gateway:
          type: string
        records:
          type: array
          items:
            $ref: '#/components/schemas/Record'
      required:
      - gateway
      - host
      - issuer
      - issuer_kind
      - records
      - tls_secret
    DomainRequest:
      type: object
      description: |-
        A domain and its certificate: from a cert-manager issuer, from a Secret in the namespace, or none.

        With a `gateway` ("namespace/name") an HTTPRoute replaces the Ingress, and the Gateway provides the certificate.
      properties:
        host:
          type: string
          minLength: 1
          maxLength: 253
          pattern: ^(?=.*[a-z])[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$
        issuer:
          type: string
          maxLength: 253
        issuer_kind:
          allOf:
          - $ref: '#/components/schemas/IssuerKindEnum'
          default: ClusterIssuer
        tls_secret:
          type: string
          maxLength: 253
        gateway:
          oneOf:
          - type: string
            maxLength: 317
            pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$
          - type: string
            maxLength: 0
      required:
      - host
      additionalProperties: false
    Download:
      type: object
      description: Something that nodes or pods fetch.
      properties:
        kind:
          $ref: '#/components/schemas/DownloadKindEnum'
        source:
          type: string
          description: An image, a requirement, a path in a Maven repository, or a
            URL.
        target:
          type: string
          description: The name of an image in the cluster's mirror.
        sha256:
          type: array
          items:
            type: string
          description: Of each file that is accepted.
        note:
          type: string
        used_by:
          type: array
          items:
            type: string
          description: Packages, `backups` or `builds`.
      required:
      - kind
      - note
      - sha256
      - source
      - target
      - used_by
    DownloadKindEnum:
      enum:
      - image
      - pypi
      - maven
      - other
      type: string
    Downloads:
      type: object
      description: All that some packages fetch.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Download'
      required:
      - results
    Drill:
      type: object
      description: 'The last test restore of each volume, combined: as old as the
        oldest, and failed if any has.'
      properties:
        at:
          type: string
          format: date-time
        counted:
          type: string
        problem:
          type: string
        is_verified:
          type: boolean
          description: A server started on the data and answered.
      required:
      - at
      - counted
      - problem
    Edit:
      type: object
      description: 'One edit of a service: who asked for what, when.'
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
          format: email
          nullable: true
        kind:
          type: string
        summary:
          type: string
        operation:
          type: string
          format: uuid
        changes:
          type: array
          items:
            $ref: '#/components/schemas/FieldChange'
      required:
      - at
      - by
      - changes
      - kind
      - operation
      - summary
    EmptyRequest:
      type: object
      description: An empty body.
      additionalProperties: false
    EndShareRequest:
      type: object
      description: The name of the namespace, once the offer was accepted.
      properties:
        confirm:
          type: string
          maxLength: 63
      additionalProperties: false
    Endpoint:
      type: object
      description: An address.
      properties:
        name:
          type: string
        host:
          type: string
        port:
          type: integer
        scope:
          $ref: '#/components/schemas/ScopeEnum'
        protocol:
          type: string
        url:
          type: string
          description: External URL for a browser; empty if there is no web UI.
      required:
      - host
      - name
      - port
      - protocol
      - scope
      - url
    Environment:
      type: object
      description: A named place of a project, with the worst health of its services.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        project:
          $ref: '#/components/schemas/ProjectRef'
        cluster:
          $ref: '#/components/schemas/ClusterName'
        namespace:
          type: string
        is_copy:
          type: boolean
        expires_at:
          type: string
          format: date-time
          nullable: true
          description: Set for a preview.
        operation:
          allOf:
          - $ref: '#/components/schemas/OperationLine'
          nullable: true
          description: The last one on all its services.
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        service_count:
          type: integer
      required:
      - cluster
      - expires_at
      - id
      - is_copy
      - name
      - namespace
      - operation
      - project
      - service_count
      - verdict
    EnvironmentClusterRequest:
      type: object
      description: The cluster of an environment.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
      required:
      - cluster
      additionalProperties: false
    EnvironmentCopy:
      type: object
      description: The plan of a copy. The subject of its operation is the new environment;
        a dry run has none.
      properties:
        namespace:
          type: string
        services:
          type: array
          items:
            $ref: '#/components/schemas/ServiceCopy'
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
      required:
      - namespace
      - operation
      - services
    EnvironmentDetail:
      type: object
      description: An environment with its services.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        project:
          $ref: '#/components/schemas/ProjectRef'
        cluster:
          $ref: '#/components/schemas/ClusterName'
        namespace:
          type: string
        is_copy:
          type: boolean
        expires_at:
          type: string
          format: date-time
          nullable: true
          description: Set for a preview.
        operation:
          allOf:
          - $ref: '#/components/schemas/OperationLine'
          nullable: true
          description: The last one on all its services.
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        service_count:
          type: integer
        services:
          type: array
          items:
            $ref: '#/components/schemas/EnvironmentService'
        held:
          type: array
          items:
            $ref: '#/components/schemas/HeldWork'
      required:
      - cluster
      - expires_at
      - held
      - id
      - is_copy
      - name
      - namespace
      - operation
      - project
      - service_count
      - services
      - verdict
    EnvironmentPromotion:
      type: object
      description: The plan of a promotion. It has no operation in a dry run, or if
        the target runs these images.
      properties:
        to:
          type: string
        apps:
          type: array
          items:
            $ref: '#/components/schemas/AppPromotion'
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
      required:
      - apps
      - operation
      - to
    EnvironmentRequest:
      type: object
      description: A new environment. The services that its place has already belong
        to it.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
        name:
          type: string
          minLength: 1
          maxLength: 63
        namespace:
          type: string
          default: ''
          description: By default PROJECT-NAME; for production, PROJECT.
          maxLength: 63
      required:
      - cluster
      - name
      additionalProperties: false
    EnvironmentService:
      type: object
      description: A service in the graph of an environment.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        namespace:
          type: string
        package:
          allOf:
          - $ref: '#/components/schemas/PackageRef'
          readOnly: true
        stack:
          allOf:
          - $ref: '#/components/schemas/StackRef'
          nullable: true
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
        operation:
          allOf:
          - $ref: '#/components/schemas/OperationSummary'
          nullable: true
        bound_to:
          type: array
          items:
            type: string
            format: uuid
        url:
          type: string
          description: Empty without a domain.
        commit:
          type: string
        is_app:
          type: boolean
          description: It runs your own code, so it can be promoted.
        is_outside:
          type: boolean
          description: It is in another namespace, and one of the others is bound
            to it.
      required:
      - bound_to
      - commit
      - id
      - is_app
      - is_outside
      - name
      - namespace
      - operation
      - package
      - reason
      - stack
      - url
      - verdict
    Estimate:
      type: object
      description: The cost of a month of 730 hours. The results of a preflight and
        of a plan have one as `price`.
      properties:
        monthly:
          type: array
          items:
            $ref: '#/components/schemas/Money'
        summary:
          type: string
        details:
          type: array
          items:
            type: string
          description: The current and the announced rates.
      required:
      - details
      - monthly
      - summary
    EventEnum:
      enum:
      - opened
      - worse
      - reminder
      - unsteady
      - resolved
      type: string
    Export:
      type: object
      description: A file for a tool, without any secret.
      properties:
        to:
          $ref: '#/components/schemas/ToEnum'
        file_name:
          type: string
        text:
          type: string
        commands:
          type: array
          items:
            $ref: '#/components/schemas/ExportCommand'
        left_out:
          type: array
          items:
            $ref: '#/components/schemas/LeftOut'
        notes:
          type: array
          items:
            type: string
      required:
      - commands
      - file_name
      - left_out
      - notes
      - text
      - to
    ExportCommand:
      type: object
      description: A shell command and its purpose.
      properties:
        title:
          type: string
        text:
          type: string
      required:
      - text
      - title
    Facets:
      type: object
      description: Counts of the matching packages by category and badge.
      properties:
        categories:
          type: array
          items:
            $ref: '#/components/schemas/Category'
        badges:
          type: array
          items:
            $ref: '#/components/schemas/Badge'
      required:
      - badges
      - categories
    FactorProofRequest:
      type: object
      description: A code of an authenticator app, a recovery code, or a passkey's
        `PublicKeyCredential` as JSON.
      properties:
        code:
          type: string
          default: ''
          maxLength: 40
        passkey:
          type: object
          additionalProperties: {}
      additionalProperties: false
    FactorSetup:
      type: object
      description: The key for an authenticator app, or WebAuthn options.
      properties:
        secret:
          type: string
        qr_code:
          type: string
          description: A data URL.
        options:
          type: object
          additionalProperties: {}
    FactorSetupKindEnum:
      enum:
      - totp
      - passkey
      type: string
    FactorSetupRequest:
      type: object
      description: The kind of factor to add.
      properties:
        kind:
          $ref: '#/components/schemas/FactorSetupKindEnum'
      required:
      - kind
      additionalProperties: false
    FailEnum:
      enum:
      - image_pull
      - quota
      - crash_loop
      - slow
      - command
      - lost_disk
      - unreachable
      type: string
    FailingChannel:
      type: object
      description: A channel whose messages do not arrive.
      properties:
        name:
          type: string
        organization:
          type: string
        failing_since:
          type: string
          format: date-time
        error:
          type: string
      required:
      - error
      - failing_since
      - name
      - organization
    Failover:
      type: object
      description: 'What happens when a server is lost. `can_scale`: more replicas
        improve it.'
      properties:
        state:
          $ref: '#/components/schemas/FailoverStateEnum'
        summary:
          type: string
        can_scale:
          type: boolean
      required:
      - can_scale
      - state
      - summary
    FailoverStateEnum:
      enum:
      - automatic
      - manual
      - none
      type: string
    FailureCause:
      type: object
      description: 'A cause of failed operations: `count` in the last 30 days, `before`
        in the 30 days before them.'
      properties:
        cause_code:
          type: string
        title:
          type: string
        last_at:
          type: string
          format: date-time
        count:
          type: integer
        before:
          type: integer
        examples:
          type: array
          items:
            type: string
            format: uuid
      required:
      - before
      - cause_code
      - count
      - examples
      - last_at
      - title
    FeatureBin:
      type: object
      description: The share of the values in one range, from 0 to 1.
      properties:
        range:
          type: string
        training:
          type: number
          format: double
        current:
          type: number
          format: double
          nullable: true
          description: In the last window; null until one is full.
      required:
      - current
      - range
      - training
    Features:
      type: object
      description: What this portal allows.
      properties:
        loopback_clusters:
          type: boolean
        insecure_tls:
          type: boolean
        practice:
          type: boolean
      required:
      - insecure_tls
      - loopback_clusters
      - practice
    FetchRequest:
      type: object
      description: A version that a repository lists.
      properties:
        package:
          type: string
          minLength: 1
          pattern: ^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$
        version:
          type: string
          minLength: 1
          maxLength: 100
      required:
      - package
      - version
      additionalProperties: false
    FieldChange:
      type: object
      description: One field that a request changes; `to_default` means an override
        was removed and the plan or chart applies.
      properties:
        what:
          $ref: '#/components/schemas/FieldChangeWhatEnum'
        path:
          type: string
          description: The path of a changed value, such as auth.username.
        before:
          nullable: true
        after:
          nullable: true
        to_default:
          type: boolean
      required:
      - after
      - before
      - path
      - to_default
      - what
    FieldChangeWhatEnum:
      enum:
      - version
      - plan
      - value
      type: string
    FieldCorrectionRequest:
      type: object
      description: A chart value in the install form. Omitted attributes keep the
        chart's settings.
      properties:
        path:
          type: string
          minLength: 1
          description: Such as auth.password.
          maxLength: 300
        ask:
          type: boolean
          description: False hides it from the form.
        label:
          type: string
          maxLength: 80
        help:
          type: string
          maxLength: 500
        group:
          type: string
          maxLength: 40
      required:
      - path
      additionalProperties: false
    Finding:
      type: object
      description: An error, warning or note reported before an action.
      properties:
        level:
          $ref: '#/components/schemas/FindingLevelEnum'
        code:
          type: string
        title:
          type: string
        detail:
          type: string
        fix:
          type: string
        field:
          type: string
        manifest:
          type: string
          description: Kubernetes objects that fix it when they are applied.
      required:
      - code
      - detail
      - fix
      - level
      - title
    FindingLevelEnum:
      enum:
      - error
      - warning
      - note
      type: string
    FirstSteps:
      type: object
      description: What a new organization has set up. Previews and the sample project
        do not count.
      properties:
        has_cluster:
          type: boolean
        has_database:
          type: boolean
        has_backups:
          type: boolean
        has_app:
          type: boolean
        has_channel:
          type: boolean
      required:
      - has_app
      - has_backups
      - has_channel
      - has_cluster
      - has_database
    FollowChannelRequest:
      type: object
      description: The channel to follow; empty for none.
      properties:
        channel:
          type: string
          maxLength: 40
      required:
      - channel
      additionalProperties: false
    FollowedChannel:
      type: object
      description: The channel that is followed; empty for none.
      properties:
        channel:
          type: string
      required:
      - channel
    Form:
      type: object
      description: The data needed to build an install form.
      properties:
        schema:
          type: object
          additionalProperties: {}
        values:
          type: object
          additionalProperties: {}
        chart_values:
          type: object
          additionalProperties: {}
          description: The defaults of existing services, if `values` has some that
            only new ones get.
        values_yaml:
          type: string
        plans:
          type: array
          items:
            $ref: '#/components/schemas/FormPlan'
        secrets:
          type: array
          items:
            type: string
        version_paths:
          type: array
          items:
            type: string
          description: The values that choose the version of the server.
      required:
      - plans
      - schema
      - secrets
      - values
      - values_yaml
      - version_paths
    FormPlan:
      type: object
      description: A plan in a form.
      properties:
        name:
          type: string
        values:
          type: object
          additionalProperties: {}
      required:
      - name
      - values
    FormerService:
      type: object
      description: The service that a volume belonged to.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        title:
          type: string
      required:
      - id
      - name
      - title
    ForwardedPort:
      type: object
      description: A port. If it is fixed, clients are directed to exactly this port
        on their own machine.
      properties:
        endpoint:
          type: string
        node:
          type: integer
          nullable: true
        host:
          type: string
        port:
          type: integer
        is_fixed:
          type: boolean
      required:
      - endpoint
      - host
      - is_fixed
      - node
      - port
    Forwarding:
      type: object
      description: What can be forwarded. Snippets contain {host} and {port} placeholders.
        A practice cluster has no real server.
      properties:
        ports:
          type: array
          items:
            $ref: '#/components/schemas/ForwardedPort'
        clients:
          type: array
          items:
            $ref: '#/components/schemas/LocalClient'
        snippets:
          type: array
          items:
            $ref: '#/components/schemas/Snippet'
        is_practice:
          type: boolean
      required:
      - clients
      - is_practice
      - ports
      - snippets
    FoundRelease:
      type: object
      description: A Helm release on a cluster. If they could not be read, the chart
        is empty and the health is unknown.
      properties:
        name:
          type: string
        namespace:
          type: string
        revision:
          type: integer
        status:
          type: string
        changed_at:
          type: string
          format: date-time
          nullable: true
        chart:
          type: string
        version:
          type: string
        app_version:
          type: string
        health:
          type: string
        reason:
          type: string
        note:
          type: string
          description: Who else manages it, or why it cannot be adopted.
        of_other_portal:
          type: boolean
          description: Adopting it requires `take_over`.
      required:
      - app_version
      - changed_at
      - chart
      - health
      - name
      - namespace
      - note
      - reason
      - revision
      - status
      - version
    FoundReleases:
      type: object
      description: The Helm releases found on a cluster.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/FoundRelease'
      required:
      - results
    Gateway:
      type: object
      description: 'A Gateway of the Gateway API: the domains it serves (empty: any),
        and whether all its traffic is encrypted.'
      properties:
        name:
          type: string
        hosts:
          type: array
          items:
            type: string
        is_encrypted:
          type: boolean
      required:
      - hosts
      - is_encrypted
      - name
    Gateways:
      type: object
      description: The Gateways that route to the service's namespace; `preferred`
        is empty where an Ingress is the default.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Gateway'
        preferred:
          type: string
      required:
      - preferred
      - results
    GrantManagementRequest:
      type: object
      description: The provider's limits. Those that are left out stay; at first the
        provider may resize nothing.
      properties:
        min_replicas:
          type: integer
          maximum: 1000
          minimum: 1
          nullable: true
        max_replicas:
          type: integer
          maximum: 1000
          minimum: 1
          nullable: true
        max_volume_gib:
          type: integer
          maximum: 1000000
          minimum: 1
          nullable: true
        plans:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 40
          maxItems: 20
        window:
          allOf:
          - $ref: '#/components/schemas/UpdateWindowRequest'
          nullable: true
      additionalProperties: false
    GroupMapping:
      type: object
      description: The role of a group in an organization.
      properties:
        organization:
          type: string
        role:
          $ref: '#/components/schemas/RoleEnum'
        group:
          type: string
      required:
      - group
      - organization
      - role
    GroupMappingRequest:
      type: object
      description: The role of a group in an organization; the group `*` is everybody
        at the provider.
      properties:
        group:
          type: string
          minLength: 1
          maxLength: 300
        organization:
          type: string
          minLength: 1
          maxLength: 40
        role:
          $ref: '#/components/schemas/RoleEnum'
      required:
      - group
      - organization
      - role
      additionalProperties: false
    Healing:
      type: object
      description: What a service needs repaired now.
      properties:
        differences:
          type: array
          items:
            $ref: '#/components/schemas/Difference'
        signs:
          type: array
          items:
            $ref: '#/components/schemas/Sign'
        unchecked:
          type: array
          items:
            type: string
          description: What could not be compared, and why.
      required:
      - differences
      - signs
      - unchecked
    Health:
      type: object
      description: The health status.
      properties:
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
        code:
          type: string
        since:
          type: string
          format: date-time
          nullable: true
        observed_at:
          type: string
          format: date-time
          nullable: true
        stale:
          type: boolean
      required:
      - code
      - observed_at
      - reason
      - since
      - stale
      - verdict
    HealthCounts:
      type: object
      description: The number of services for every health status.
      properties:
        healthy:
          type: integer
        progressing:
          type: integer
        degraded:
          type: integer
        failed:
          type: integer
        suspended:
          type: integer
        unknown:
          type: integer
      required:
      - degraded
      - failed
      - healthy
      - progressing
      - suspended
      - unknown
    HealthSummary:
      type: object
      description: A summary of the observed health.
      properties:
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
        since:
          type: string
          format: date-time
          nullable: true
        stale:
          type: boolean
      required:
      - reason
      - since
      - stale
      - verdict
    HeldRequest:
      type: object
      description: A request that requires approval. Its plan never changes.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        state:
          $ref: '#/components/schemas/ApprovalStateEnum'
        plan:
          type: array
          items:
            $ref: '#/components/schemas/PlannedStep'
          readOnly: true
        service:
          type: string
          format: uuid
          nullable: true
          description: Set for access to credentials.
        requested_by:
          type: string
        created_at:
          type: string
          format: date-time
        expires_at:
          type: string
          format: date-time
          description: When the request expires, or the approved access to credentials.
        decided_by:
          type: string
          nullable: true
        comment:
          type: string
        operation:
          type: string
          format: uuid
          nullable: true
          description: The first operation that it started.
      required:
      - comment
      - created_at
      - decided_by
      - expires_at
      - id
      - name
      - operation
      - plan
      - requested_by
      - service
      - state
    HeldRequestPage:
      type: object
      description: A page of HeldRequestOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/HeldRequest'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    HeldWork:
      type: object
      description: What an app of a copy does not run until its source's credentials
        are replaced or accepted.
      properties:
        service:
          type: string
        credentials:
          type: array
          items:
            type: string
          description: Empty when the work is about to start.
        work:
          type: array
          items:
            type: string
      required:
      - credentials
      - service
      - work
    IdentityProvider:
      type: object
      description: An OpenID Connect provider, without its secret.
      properties:
        name:
          type: string
        issuer:
          type: string
        client_id:
          type: string
        scopes:
          type: string
        groups_claim:
          type: string
        allowed_domains:
          type: array
          items:
            type: string
        max_age_days:
          type: integer
        secrets_version:
          type: string
          description: Return a digest that changes with the client secret.
          readOnly: true
        check_problem:
          type: string
          description: Why the last check for removed people failed, if it did.
      required:
      - allowed_domains
      - check_problem
      - client_id
      - groups_claim
      - issuer
      - max_age_days
      - name
      - scopes
      - secrets_version
    IdentityProviderRequest:
      type: object
      description: An OpenID Connect provider; omitted fields keep their values.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 60
        issuer:
          type: string
          minLength: 1
          description: It cannot change once people are linked to it.
          maxLength: 300
        client_id:
          type: string
          minLength: 1
          maxLength: 300
        client_secret:
          type: string
          maxLength: 2000
        scopes:
          type: string
          description: 'Empty: profile, email and offline_access.'
          maxLength: 300
        groups_claim:
          type: string
          minLength: 1
          maxLength: 200
        allowed_domains:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 253
            pattern: ^[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$
          description: 'Only people of these domains can sign in; for Google, of these
            Workspace domains. Empty: all.'
          maxItems: 50
        max_age_days:
          type: integer
          maximum: 365
          minimum: 1
          description: How long access lasts without the provider's confirmation.
      required:
      - client_id
      - issuer
      - name
      additionalProperties: false
    Import:
      type: object
      description: An import.
      properties:
        stage:
          $ref: '#/components/schemas/ImportStageEnum'
        source:
          type: string
          description: Its URI without the password; empty for a file.
        excluded_schemas:
          type: array
          items:
            type: string
        file_bytes:
          type: integer
        received_bytes:
          type: integer
          nullable: true
          description: Null until the file may be sent.
        findings:
          type: array
          items:
            $ref: '#/components/schemas/Finding'
          description: An error prevents the copy from starting.
        follows:
          type: boolean
          description: Whether changes are replicated. If not, the cut-over copies
            everything again.
        pause_seconds:
          type: number
          format: double
          nullable: true
          description: Estimated; measured once it is finished.
        lag_bytes:
          type: integer
          nullable: true
        measured_at:
          type: string
          format: date-time
          nullable: true
        problem:
          type: string
          description: Why changes are not replicated.
        operation:
          allOf:
          - $ref: '#/components/schemas/OperationLine'
          nullable: true
      required:
      - excluded_schemas
      - file_bytes
      - findings
      - follows
      - lag_bytes
      - measured_at
      - operation
      - pause_seconds
      - problem
      - received_bytes
      - source
      - stage
    ImportPartRequest:
      type: object
      description: A part of a dump file, of at most 16 MB.
      properties:
        offset:
          type: integer
          minimum: 0
        part:
          type: string
          format: binary
      required:
      - offset
      - part
      additionalProperties: false
    ImportStageEnum:
      enum:
      - new
      - checked
      - copying
      - copied
      - finished
      - cancelled
      type: string
    ImportingPackage:
      type: object
      description: A package that imports databases.
      properties:
        schemes:
          type: array
          items:
            type: string
          description: The schemes of the accepted URIs.
        takes_files:
          type: boolean
        excludes_schemas:
          type: boolean
          description: Whether schemas can be left out.
        package:
          type: string
        title:
          type: string
      required:
      - excludes_schemas
      - package
      - schemes
      - takes_files
      - title
    ImportingPackages:
      type: object
      description: The packages that import databases.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ImportingPackage'
      required:
      - results
    Incident:
      type: object
      description: An incident for its provider, with the newest updates first.
      properties:
        id:
          type: string
          format: uuid
        package:
          type: string
        package_title:
          type: string
        version:
          type: string
        cause:
          type: string
          description: Return its cause, as a predefined text.
          readOnly: true
        severity:
          $ref: '#/components/schemas/AlertSeverityEnum'
        state:
          allOf:
          - $ref: '#/components/schemas/IncidentStateEnum'
          readOnly: true
        started_at:
          type: string
          format: date-time
        recovered_at:
          type: string
          format: date-time
          nullable: true
        services:
          type: integer
        failing_services:
          type: integer
        customers:
          type: integer
        updates:
          type: array
          items:
            $ref: '#/components/schemas/IncidentUpdate'
      required:
      - cause
      - customers
      - failing_services
      - id
      - package
      - package_title
      - recovered_at
      - services
      - severity
      - started_at
      - state
      - updates
      - version
    IncidentPage:
      type: object
      description: A page of IncidentOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Incident'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    IncidentStateEnum:
      enum:
      - open
      - acknowledged
      - recovered
      - resolved
      type: string
    IncidentUpdate:
      type: object
      description: A provider's message about an incident.
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
          default: ''
        kind:
          $ref: '#/components/schemas/IncidentUpdateKindEnum'
        text:
          type: string
      required:
      - at
      - kind
      - text
    IncidentUpdateKindEnum:
      enum:
      - acknowledged
      - update
      - resolved
      type: string
    IncidentUpdateRequest:
      type: object
      description: A message to every customer of the incident. Only `update` needs
        a text.
      properties:
        kind:
          $ref: '#/components/schemas/IncidentUpdateKindEnum'
        text:
          type: string
          default: ''
          maxLength: 4000
      required:
      - kind
      additionalProperties: false
    IngressClass:
      type: object
      description: An ingress class.
      properties:
        name:
          type: string
        is_default:
          type: boolean
      required:
      - is_default
      - name
    Inspect:
      type: object
      description: What a kubeconfig holds, and what connecting would create.
      properties:
        contexts:
          type: array
          items:
            $ref: '#/components/schemas/Context'
        current_context:
          type: string
          nullable: true
        chosen:
          allOf:
          - $ref: '#/components/schemas/Chosen'
          nullable: true
        dropped:
          type: array
          items:
            type: string
        will_create:
          $ref: '#/components/schemas/WillCreate'
        findings:
          type: array
          items:
            $ref: '#/components/schemas/Finding'
      required:
      - chosen
      - contexts
      - current_context
      - dropped
      - findings
      - will_create
    InspectRequest:
      type: object
      description: A kubeconfig to inspect.
      properties:
        kubeconfig:
          type: string
          writeOnly: true
          minLength: 1
        context:
          type: string
          nullable: true
          maxLength: 500
        namespace:
          type: string
        allow_insecure_tls:
          type: boolean
      required:
      - kubeconfig
      additionalProperties: false
    InstallRequest:
      type: object
      description: An install.
      properties:
        package:
          type: string
          minLength: 1
          maxLength: 141
          pattern: ^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$
        version:
          type: string
          minLength: 1
          maxLength: 60
        plan:
          type: string
          maxLength: 40
        name:
          type: string
          minLength: 1
          maxLength: 63
        cluster:
          type: string
          minLength: 1
          maxLength: 63
        namespace:
          type: string
          maxLength: 63
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
        hook_seconds:
          type: integer
          maximum: 86400
          minimum: 1
          description: How long each hook of the chart may run, for this service from
            now on.
        labels:
          type: object
          additionalProperties:
            type: string
            maxLength: 63
        managed:
          type: boolean
          description: Let the provider manage it, as `consent` in the package's `management/`
            says.
        use_app_domain:
          type: boolean
          description: Expose it under the cluster's `app_domain`, if there is one
            and the values name no host.
      required:
      - cluster
      - name
      - package
      additionalProperties: false
    Inventory:
      type: object
      description: The cluster's last inventory; lists that the portal may not read
        are empty and named in `unseen`.
      properties:
        observed_at:
          type: string
          format: date-time
        version:
          type: string
        platform:
          type: string
        dns_domain:
          type: string
          default: ''
          description: Empty if the cluster does not report it.
        ip_family:
          type: string
          default: ''
          description: 'The IP family of Services: IPv4, IPv6, or empty.'
        openshift:
          type: boolean
          default: false
        selinux:
          type: boolean
          default: false
          description: A node's operating system includes SELinux.
        nodes:
          type: array
          items:
            $ref: '#/components/schemas/Node'
        totals:
          allOf:
          - $ref: '#/components/schemas/Totals'
          nullable: true
        largest_pod:
          allOf:
          - $ref: '#/components/schemas/LargestPod'
          nullable: true
        storage_classes:
          type: array
          items:
            $ref: '#/components/schemas/StorageClass'
        ingress_classes:
          type: array
          items:
            $ref: '#/components/schemas/IngressClass'
        load_balancer:
          $ref: '#/components/schemas/LoadBalancer'
        metrics_api:
          type: boolean
          nullable: true
        snapshots:
          type: boolean
          nullable: true
        namespaces:
          type: array
          items:
            $ref: '#/components/schemas/Namespace'
        unseen:
          type: array
          items:
            type: string
      required:
      - ingress_classes
      - largest_pod
      - load_balancer
      - metrics_api
      - namespaces
      - nodes
      - observed_at
      - platform
      - snapshots
      - storage_classes
      - totals
      - unseen
      - version
    Invitation:
      type: object
      description: A pending invitation. Only the account with this e-mail address
        can answer it.
      properties:
        id:
          type: string
          format: uuid
        organization:
          $ref: '#/components/schemas/OrganizationName'
        email:
          type: string
          format: email
        role:
          $ref: '#/components/schemas/RoleEnum'
        limit:
          allOf:
          - $ref: '#/components/schemas/MemberLimit'
          nullable: true
          description: Null for the whole organization.
        invited_by:
          type: string
          format: email
          nullable: true
          readOnly: true
        invited_at:
          type: string
          format: date-time
        link_expires_at:
          type: string
          format: date-time
          nullable: true
          readOnly: true
        mail_state:
          $ref: '#/components/schemas/MailStateEnum'
        mail_error:
          type: string
          description: Why the mail failed.
        link:
          type: string
          format: uri
          readOnly: true
      required:
      - email
      - id
      - invited_at
      - invited_by
      - link
      - link_expires_at
      - mail_error
      - mail_state
      - organization
      - role
    InvitationPage:
      type: object
      description: A page of InvitationOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Invitation'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    Issuer:
      type: object
      description: An issuer of cert-manager.
      properties:
        kind:
          $ref: '#/components/schemas/Kind22eEnum'
        name:
          type: string
      required:
      - kind
      - name
    IssuerKindEnum:
      enum:
      - ClusterIssuer
      - Issuer
      type: string
    Issuers:
      type: object
      description: The issuers that can issue a certificate for a service.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Issuer'
      required:
      - results
    JobRun:
      type: object
      description: One run of a job, with all its retries.
      properties:
        number:
          type: integer
        name:
          type: string
          description: Of its Job in the cluster.
        command:
          type: string
          description: The name of an app's scheduled command.
        trigger:
          allOf:
          - $ref: '#/components/schemas/RunTriggerEnum'
          description: '`change` includes the install.'
        reason:
          type: string
          description: Why it was requested.
        requested_by:
          type: string
          format: email
          nullable: true
        state:
          $ref: '#/components/schemas/RunStateEnum'
        message:
          type: string
          description: Why it waits, was retried or has failed.
        started_at:
          type: string
          format: date-time
        finished_at:
          type: string
          format: date-time
          nullable: true
      required:
      - command
      - finished_at
      - message
      - name
      - number
      - reason
      - started_at
      - state
      - trigger
    JobRunDetail:
      type: object
      description: 'A run with the end of its log: at most 2000 lines and 500000 characters,
        of all its pods.'
      properties:
        number:
          type: integer
        name:
          type: string
          description: Of its Job in the cluster.
        command:
          type: string
          description: The name of an app's scheduled command.
        trigger:
          allOf:
          - $ref: '#/components/schemas/RunTriggerEnum'
          description: '`change` includes the install.'
        reason:
          type: string
          description: Why it was requested.
        requested_by:
          type: string
          format: email
          nullable: true
        state:
          $ref: '#/components/schemas/RunStateEnum'
        message:
          type: string
          description: Why it waits, was retried or has failed.
        started_at:
          type: string
          format: date-time
        finished_at:
          type: string
          format: date-time
          nullable: true
        log:
          type: array
          items:
            $ref: '#/components/schemas/RunLine'
        is_log_cut:
          type: boolean
          description: Earlier lines were dropped.
        is_log_final:
          type: boolean
          description: No more lines will come.
        problem:
          type: string
          description: Why the cluster could not be read; the rest is then what was
            last saved.
          readOnly: true
      required:
      - command
      - finished_at
      - is_log_cut
      - is_log_final
      - log
      - message
      - name
      - number
      - problem
      - reason
      - started_at
      - state
      - trigger
    JobRuns:
      type: object
      description: The last 100 runs, newest first.
      properties:
        runs:
          type: array
          items:
            $ref: '#/components/schemas/JobRun'
        schedule:
          allOf:
          - $ref: '#/components/schemas/RunSchedule'
          nullable: true
        commands:
          type: array
          items:
            $ref: '#/components/schemas/ScheduledCommand'
        problem:
          type: string
          description: Why the cluster could not be read; the rest is then what was
            last saved.
      required:
      - commands
      - problem
      - runs
      - schedule
    JobSignInRequest:
      type: object
      description: The OIDC token of a CI run, and the service account to act as.
      properties:
        token:
          type: string
          minLength: 1
          maxLength: 8000
        service_account:
          type: string
          minLength: 1
          pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?/[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
      required:
      - service_account
      - token
      additionalProperties: false
    Join:
      type: object
      description: A request to connect a cluster with a command, and its status.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        namespace:
          type: string
        state:
          $ref: '#/components/schemas/State822Enum'
        expires_at:
          type: string
          format: date-time
        kubectl_context:
          type: string
          description: The context of the last attempt.
          readOnly: true
        refusal:
          allOf:
          - $ref: '#/components/schemas/JoinRefusal'
          nullable: true
        cluster:
          type: string
          format: uuid
          nullable: true
        operation:
          type: string
          format: uuid
          nullable: true
      required:
      - cluster
      - expires_at
      - id
      - kubectl_context
      - name
      - namespace
      - operation
      - refusal
      - state
    JoinRefusal:
      type: object
      description: Why the last attempt of a join was refused; `cluster` is the id
        of the existing connection, if any.
      properties:
        code:
          type: string
        title:
          type: string
        detail:
          type: string
        cluster:
          type: string
          format: uuid
      required:
      - code
      - detail
      - title
    JoinRequest:
      type: object
      description: A cluster to connect with a command; set `cluster` to the id of
        an existing one to replace its credential.
      properties:
        name:
          type: string
          minLength: 1
        namespace:
          type: string
        cluster:
          type: string
          format: uuid
        agent:
          type: boolean
        agent_options:
          $ref: '#/components/schemas/AgentOptionsRequest'
      additionalProperties: false
    KeptClaim:
      type: object
      description: A retained volume.
      properties:
        name:
          type: string
        size:
          type: string
          nullable: true
        storage_class:
          type: string
          nullable: true
      required:
      - name
      - size
      - storage_class
    KeptData:
      type: object
      description: Where an install under this name finds the retained volumes of
        an uninstalled service.
      properties:
        cluster:
          type: string
          format: uuid
        namespace:
          type: string
        plan:
          type: string
          description: The last plan of the uninstalled service.
      required:
      - cluster
      - namespace
      - plan
    Kind22eEnum:
      enum:
      - ClusterIssuer
      - Issuer
      type: string
    KubeconfigRequest:
      type: object
      description: A kubeconfig and the context to use.
      properties:
        kubeconfig:
          type: string
          writeOnly: true
          minLength: 1
        context:
          type: string
          nullable: true
          maxLength: 500
      required:
      - kubeconfig
      additionalProperties: false
    LabelTotal:
      type: object
      description: The services with a label.
      properties:
        name:
          type: string
        value:
          type: string
        services:
          type: integer
      required:
      - name
      - services
      - value
    Labels:
      type: object
      description: The labels of a service.
      properties:
        labels:
          type: object
          additionalProperties:
            type: string
      required:
      - labels
    LabelsRequest:
      type: object
      description: Labels to set; null removes a label, and omitted labels are kept.
      properties:
        labels:
          type: object
          additionalProperties:
            type: string
            nullable: true
            maxLength: 63
      required:
      - labels
      additionalProperties: false
    Lag:
      type: object
      description: The replication lag of a pod.
      properties:
        value:
          type: number
          format: double
        unit:
          $ref: '#/components/schemas/LagUnitEnum'
      required:
      - unit
      - value
    LagUnitEnum:
      enum:
      - bytes
      - seconds
      - records
      - partitions
      type: string
    LargestPod:
      type: object
      description: The largest single pod that fits now.
      properties:
        cpu:
          type: number
          format: double
        memory:
          type: integer
        node:
          type: string
      required:
      - cpu
      - memory
      - node
    LastOffer:
      type: object
      description: The outcome of the latest version that a rollout offered to the
        service, or that its policy installed.
      properties:
        version:
          type: string
        of_server:
          type: boolean
          description: Whether it is a version of the server, not of the package.
        is_temporary:
          type: boolean
          description: Whether the cause of its failure lets the policy retry it.
        state:
          $ref: '#/components/schemas/LastOfferStateEnum'
        automatic:
          type: boolean
        cause:
          type: string
        operation:
          type: string
          format: uuid
          nullable: true
        rollback:
          type: string
          format: uuid
          nullable: true
          description: The operation of the automatic rollback.
        revision:
          type: integer
          nullable: true
          description: The revision to roll back to, when it failed.
      required:
      - automatic
      - cause
      - is_temporary
      - of_server
      - operation
      - revision
      - rollback
      - state
      - version
    LastOfferStateEnum:
      enum:
      - offered
      - refused
      - upgrading
      - watched
      - works
      - failed
      - left
      type: string
    LeftOut:
      type: object
      description: A secret value omitted from the file, and the release's Secret
        that contains it (empty if unknown).
      properties:
        path:
          type: string
        secret:
          type: string
        key:
          type: string
      required:
      - key
      - path
      - secret
    Link:
      type: object
      description: A link of a package.
      properties:
        title:
          type: string
        url:
          type: string
      required:
      - title
      - url
    LinkSecretRequest:
      type: object
      description: A one-time link.
      properties:
        secret:
          type: string
          minLength: 1
          description: The part of the link after `#`.
          maxLength: 200
      required:
      - secret
      additionalProperties: false
    LinkedInvitation:
      type: object
      description: What an invitation's link offers.
      properties:
        organization:
          $ref: '#/components/schemas/OrganizationName'
        email:
          type: string
          format: email
        role:
          $ref: '#/components/schemas/RoleEnum'
        invited_by:
          type: string
          format: email
        has_account:
          type: boolean
          description: Return whether the address has an account, which must be signed
            in to accept.
          readOnly: true
      required:
      - email
      - has_account
      - invited_by
      - organization
      - role
    Listing:
      type: object
      description: 'A package''s visibility: its provider''s organization, everybody,
        or `requested` while awaiting approval.'
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        version:
          type: string
          description: Return the newest version; empty while none is published.
          readOnly: true
        provider:
          $ref: '#/components/schemas/ProviderName'
        organization:
          type: string
        listing:
          $ref: '#/components/schemas/ListingEnum'
        message:
          type: string
          description: What the administrator who declined it says to the provider.
      required:
      - listing
      - message
      - name
      - organization
      - provider
      - summary
      - title
      - version
    ListingEnum:
      enum:
      - organization
      - requested
      - public
      type: string
    ListingPage:
      type: object
      description: A page of ListingOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Listing'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    LoadBalancer:
      type: object
      description: Whether Services of type LoadBalancer get an address, judging by
        existing ones.
      properties:
        supported:
          type: boolean
          nullable: true
        evidence:
          type: string
      required:
      - evidence
      - supported
    LocalClient:
      type: object
      description: A client on the user's machine. {host}, {port}, {file} and entries
        of the binding appear as placeholders.
      properties:
        name:
          type: string
        endpoint:
          type: string
        arguments:
          type: array
          items:
            type: string
        environment:
          type: object
          additionalProperties:
            type: string
        file:
          type: string
        install:
          type: string
      required:
      - arguments
      - endpoint
      - environment
      - file
      - install
      - name
    LogContainer:
      type: object
      description: A container of the service. `message` tells why its log has nothing
        to show, or cannot be read.
      properties:
        pod:
          type: string
        container:
          type: string
        state:
          $ref: '#/components/schemas/LogContainerStateEnum'
        reason:
          type: string
        restarts:
          type: integer
        failing:
          type: boolean
        has_previous:
          type: boolean
        message:
          type: string
      required:
      - container
      - failing
      - has_previous
      - message
      - pod
      - reason
      - restarts
      - state
    LogContainerStateEnum:
      enum:
      - waiting
      - running
      - ended
      type: string
    LogCounts:
      type: object
      description: 'Log line counts over time; null where unknown: no node keeps the
        lines, or there are too many to count.'
      properties:
        state:
          $ref: '#/components/schemas/LogCountsStateEnum'
        detail:
          type: string
        step:
          type: integer
          description: Interval between the points of `times`, in seconds.
        times:
          type: array
          items:
            type: integer
          description: In Unix time (seconds).
        lines:
          type: array
          items:
            type: integer
            nullable: true
        errors:
          type: array
          items:
            type: integer
            nullable: true
        known_from:
          type: integer
          nullable: true
      required:
      - detail
      - errors
      - known_from
      - lines
      - state
      - step
      - times
    LogCountsStateEnum:
      enum:
      - ready
      - no_lines
      - unreachable
      type: string
    LogLine:
      type: object
      description: A log line. `level` is empty if the line has no level.
      properties:
        time:
          type: string
          description: The node's timestamp; node clocks may differ.
        pod:
          type: string
        container:
          type: string
        level:
          oneOf:
          - $ref: '#/components/schemas/LogLineLevelEnum'
          - $ref: '#/components/schemas/BlankEnum'
        text:
          type: string
      required:
      - container
      - level
      - pod
      - text
      - time
    LogLineLevelEnum:
      enum:
      - error
      - warning
      - info
      - debug
      type: string
    LogMessage:
      type: object
      description: 'The data of an event: `skipped` lines came too fast; the logs
        in `gaps` were rotated and may be missing lines.'
      properties:
        lines:
          type: array
          items:
            $ref: '#/components/schemas/LogLine'
        skipped:
          type: integer
        gaps:
          type: array
          items:
            type: string
        containers:
          type: array
          items:
            $ref: '#/components/schemas/LogContainer'
    LoginEntry:
      type: object
      description: 'A login entry: a literal value, or a key of a Secret or ConfigMap.'
      properties:
        name:
          type: string
        value:
          type: string
        secret:
          type: string
        config_map:
          type: string
        key:
          type: string
        entry:
          type: string
          description: Its name within the key's configuration file, if any; else
            empty.
      required:
      - config_map
      - entry
      - key
      - name
      - secret
      - value
    LoginEntryRequest:
      type: object
      description: 'A user name or database name: a literal value, or a key of a Secret.'
      properties:
        value:
          type: string
          minLength: 1
          maxLength: 100
        secret:
          type: string
          minLength: 1
          pattern: ^[a-z0-9{]([a-z0-9.{}-]{0,251}[a-z0-9}])?$
        key:
          type: string
          minLength: 1
          pattern: ^[-._a-zA-Z0-9]{1,253}$
      additionalProperties: false
    LoginRequest:
      type: object
      description: Where to find the login credentials. An empty object means that
        there is no login.
      properties:
        username:
          $ref: '#/components/schemas/LoginEntryRequest'
        password:
          $ref: '#/components/schemas/SecretKeyRequest'
        database:
          $ref: '#/components/schemas/LoginEntryRequest'
      additionalProperties: false
    Logs:
      type: object
      description: A page of lines, oldest first, and the containers, failing ones
        first. `after=id` gives the lines after it.
      properties:
        lines:
          type: array
          items:
            $ref: '#/components/schemas/LogLine'
        containers:
          type: array
          items:
            $ref: '#/components/schemas/LogContainer'
        id:
          type: string
      required:
      - containers
      - id
      - lines
    MailSecurityEnum:
      enum:
      - starttls
      - tls
      - 'off'
      type: string
    MailServer:
      type: object
      description: A mail server, without its password.
      properties:
        host:
          type: string
        port:
          type: integer
        security:
          $ref: '#/components/schemas/MailSecurityEnum'
        username:
          type: string
        sender:
          type: string
      required:
      - host
      - port
      - security
      - sender
      - username
    MailServerRequest:
      type: object
      description: A mail server. The password may be omitted if only the sender changes.
      properties:
        host:
          type: string
          minLength: 1
          maxLength: 253
          pattern: ^([A-Za-z0-9._-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)$
        port:
          type: integer
          maximum: 65535
          minimum: 1
        security:
          $ref: '#/components/schemas/MailSecurityEnum'
        username:
          oneOf:
          - type: string
            default: ''
            maxLength: 254
            pattern: ^[ -~]*$
          - type: string
            maxLength: 0
        password:
          oneOf:
          - type: string
            maxLength: 1000
            pattern: ^[ -~]*$
          - type: string
            maxLength: 0
        sender:
          type: string
          minLength: 1
          description: Such as `Anywhere <anywhere@example.org>`.
          maxLength: 254
      required:
      - host
      - port
      - security
      - sender
      additionalProperties: false
    MailStateEnum:
      enum:
      - none
      - sending
      - sent
      - failed
      type: string
    MailTestRequest:
      type: object
      description: Who gets the test mail; by default the current user.
      properties:
        to:
          type: string
          format: email
          minLength: 1
          maxLength: 254
      additionalProperties: false
    MajorUpgrade:
      type: object
      description: The upgrade that is offered, or the rollback of the last one.
      properties:
        upgrade:
          allOf:
          - $ref: '#/components/schemas/Conversion'
          nullable: true
        rollback:
          allOf:
          - $ref: '#/components/schemas/Conversion'
          nullable: true
        needs_package:
          type: string
          description: The package version to change to before the upgrade, if any.
        warnings:
          type: array
          items:
            type: string
      required:
      - needs_package
      - rollback
      - upgrade
      - warnings
    MakePublicRequest:
      type: object
      description: Who may connect.
      properties:
        allowed:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 50
          description: IP addresses and ranges; 0.0.0.0/0 allows all addresses.
          maxItems: 50
          minItems: 1
      required:
      - allowed
      additionalProperties: false
    ManagedBackups:
      type: object
      description: Whether the service is backed up.
      properties:
        state:
          type: string
        last_at:
          type: string
          format: date-time
          nullable: true
      required:
      - last_at
      - state
    ManagedBy:
      type: object
      description: The file that was last applied to a service or a stack.
      properties:
        name:
          type: string
          description: Of its set; empty without one.
        file:
          type: string
      required:
      - file
      - name
    ManagedComponent:
      type: object
      description: A component that can be scaled.
      properties:
        component:
          type: string
        title:
          type: string
        replicas:
          type: integer
      required:
      - component
      - replicas
      - title
    ManagedService:
      type: object
      description: A managed service in its provider's list; `id` is that of the grant.
      properties:
        id:
          type: string
          format: uuid
        organization:
          type: string
        organization_name:
          type: string
        name:
          type: string
        package:
          type: string
        package_title:
          type: string
        version:
          type: string
        plan:
          type: string
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        since:
          type: string
          format: date-time
          nullable: true
        cause:
          type: string
          description: Return why it is not healthy, as a predefined text.
          readOnly: true
        is_on_customer_side:
          type: boolean
          description: Return whether only the customer can remove that cause.
          readOnly: true
        is_simulated:
          type: boolean
        managed_since:
          type: string
          format: date-time
      required:
      - cause
      - id
      - is_on_customer_side
      - is_simulated
      - managed_since
      - name
      - organization
      - organization_name
      - package
      - package_title
      - plan
      - since
      - verdict
      - version
    ManagedServiceDetail:
      type: object
      description: A managed service for its provider.
      properties:
        id:
          type: string
          format: uuid
        organization:
          type: string
        organization_name:
          type: string
        name:
          type: string
        package:
          type: string
        package_title:
          type: string
        version:
          type: string
        plan:
          type: string
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        since:
          type: string
          format: date-time
          nullable: true
        cause:
          type: string
          description: Return why it is not healthy, as a predefined text.
          readOnly: true
        is_on_customer_side:
          type: boolean
          description: Return whether only the customer can remove that cause.
          readOnly: true
        is_simulated:
          type: boolean
        managed_since:
          type: string
          format: date-time
        status:
          $ref: '#/components/schemas/ShownService'
        limits:
          $ref: '#/components/schemas/ManagementLimits'
        availability_target:
          type: number
          format: double
          nullable: true
          description: In percent, for its present plan, as the customer has accepted
            it; null without a target.
        availability:
          allOf:
          - $ref: '#/components/schemas/Availability'
          readOnly: true
        backups:
          allOf:
          - $ref: '#/components/schemas/ManagedBackups'
          readOnly: true
        choices:
          allOf:
          - $ref: '#/components/schemas/ActionChoices'
          readOnly: true
        actions:
          type: array
          items:
            $ref: '#/components/schemas/ProviderAction'
          readOnly: true
        awaiting_approval:
          type: array
          items:
            type: string
          description: Return the provider's requests that the customer has yet to
            approve.
          readOnly: true
      required:
      - actions
      - availability
      - availability_target
      - awaiting_approval
      - backups
      - cause
      - choices
      - id
      - is_on_customer_side
      - is_simulated
      - limits
      - managed_since
      - name
      - organization
      - organization_name
      - package
      - package_title
      - plan
      - since
      - status
      - verdict
      - version
    ManagedServicePage:
      type: object
      description: A page of ManagedServiceOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ManagedService'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ManagedUpdates:
      type: object
      description: How the provider that manages the service installs its rollouts,
        unless the service has its own setting.
      properties:
        provider:
          type: string
        window:
          allOf:
          - $ref: '#/components/schemas/UpdateWindow'
          nullable: true
        needs_approval:
          type: boolean
          description: Rollouts skip it, as its changes require approval.
      required:
      - needs_approval
      - provider
      - window
    ManagedVolume:
      type: object
      description: A volume that can be expanded.
      properties:
        name:
          type: string
        size:
          type: string
      required:
      - name
      - size
    Management:
      type: object
      description: What a package takes care of.
      properties:
        backups:
          allOf:
          - $ref: '#/components/schemas/BackupsEnum'
          description: '`scheduled` and `on_demand`: to an object store. `procedure`:
            as its procedure `backup` says.'
        failover:
          allOf:
          - $ref: '#/components/schemas/FailoverStateEnum'
          description: The best mode that a plan has.
        failover_plans:
          type: array
          items:
            type: string
          description: The plans that have it.
        has_alert_rules:
          type: boolean
        refused_plan_changes:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
          description: For each plan that has any, the later plans to which a service
            cannot change.
      required:
      - backups
      - failover
      - failover_plans
      - has_alert_rules
      - refused_plan_changes
    ManagementGrant:
      type: object
      description: A grant, for its customer.
      properties:
        since:
          type: string
          format: date-time
        granted_by:
          type: string
          default: ''
        limits:
          $ref: '#/components/schemas/ManagementLimits'
        availability_target:
          type: number
          format: double
          nullable: true
          description: In percent, for its present plan, as the customer has accepted
            it; null without a target.
        note:
          type: string
          description: Return why the provider is not alerted at present; "" if it
            is.
          readOnly: true
        incidents:
          type: array
          items:
            $ref: '#/components/schemas/ServiceIncident'
          readOnly: true
        actions:
          type: array
          items:
            $ref: '#/components/schemas/ProviderAction'
          readOnly: true
      required:
      - actions
      - availability_target
      - incidents
      - limits
      - note
      - since
    ManagementLimits:
      type: object
      description: How far, and when, the provider may change the service.
      properties:
        min_replicas:
          type: integer
          nullable: true
          description: 'Of each component; null: no scaling in.'
        max_replicas:
          type: integer
          nullable: true
          description: 'Of each component; null: no scaling out.'
        max_volume_gib:
          type: integer
          nullable: true
          description: 'Of each volume; null: no expansion.'
        plans:
          type: array
          items:
            type: string
          description: The plans to which it may change.
        window:
          allOf:
          - $ref: '#/components/schemas/UpdateWindow'
          nullable: true
          description: 'Null: that of the automatic updates, or else any time.'
      required:
      - max_replicas
      - max_volume_gib
      - min_replicas
      - plans
      - window
    ManagementOffer:
      type: object
      description: Whether a provider manages services of a package, and what a customer
        grants with that.
      properties:
        provider:
          type: string
        provider_name:
          type: string
        is_offered:
          type: boolean
        packages:
          type: array
          items:
            type: string
          description: Of a stack, the members that it covers.
        availability_targets:
          type: object
          additionalProperties:
            type: number
            format: double
          description: The availability in percent that the provider aims at, by plan;
            `*` stands for all other plans.
        consent:
          type: array
          items:
            type: string
      required:
      - availability_targets
      - consent
      - is_offered
      - packages
      - provider
      - provider_name
    ManagementReasonRequest:
      type: object
      description: Why the provider does something; the customer reads it.
      properties:
        reason:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - reason
      additionalProperties: false
    MappedRole:
      type: object
      description: A role in an organization.
      properties:
        organization:
          type: string
        role:
          $ref: '#/components/schemas/RoleEnum'
      required:
      - organization
      - role
    Mark:
      type: object
      description: An operation or a change of health in the plotted time range.
      properties:
        time:
          type: integer
          description: In Unix time (seconds).
        kind:
          $ref: '#/components/schemas/MarkKindEnum'
        title:
          type: string
        severity:
          $ref: '#/components/schemas/MarkSeverityEnum'
        operation:
          type: string
          format: uuid
          nullable: true
      required:
      - kind
      - operation
      - severity
      - time
      - title
    MarkKindEnum:
      enum:
      - operation
      - health
      type: string
    MarkSeverityEnum:
      enum:
      - info
      - warning
      - critical
      type: string
    Me:
      type: object
      description: The current user.
      properties:
        id:
          type: string
          format: uuid
        email:
          type: string
          format: email
        name:
          type: string
        time_zone:
          type: string
          description: Empty until it is set.
        is_staff:
          type: boolean
        organizations:
          type: array
          items:
            $ref: '#/components/schemas/OwnOrganization'
          readOnly: true
        organization:
          type: string
          nullable: true
          readOnly: true
        invitations:
          type: integer
          description: Return the number of pending invitations.
          readOnly: true
      required:
      - email
      - id
      - invitations
      - is_staff
      - name
      - organization
      - organizations
      - time_zone
    Member:
      type: object
      description: A member of an organization, or an invited person who has not answered
        yet.
      properties:
        id:
          type: string
          format: uuid
        email:
          type: string
          format: email
          readOnly: true
        name:
          type: string
          description: Return the member's name; empty until an invited person accepts.
          readOnly: true
        role:
          $ref: '#/components/schemas/RoleEnum'
        limit:
          allOf:
          - $ref: '#/components/schemas/MemberLimit'
          nullable: true
          description: Null for the whole organization.
        state:
          allOf:
          - $ref: '#/components/schemas/MemberStateEnum'
          readOnly: true
        joined_at:
          type: string
          format: date-time
          nullable: true
          readOnly: true
        link:
          type: string
          format: uri
          nullable: true
          readOnly: true
        mail_state:
          allOf:
          - $ref: '#/components/schemas/MailStateEnum'
          default: none
        is_disabled:
          type: boolean
          description: Return whether an administrator has disabled the member's account.
          readOnly: true
        is_suspended:
          type: boolean
          default: false
          description: Whether the member has no access until they sign in with single
            sign-on again.
        sources:
          type: array
          items:
            $ref: '#/components/schemas/RoleSource'
          readOnly: true
      required:
      - email
      - id
      - is_disabled
      - joined_at
      - link
      - name
      - role
      - sources
      - state
    MemberLimit:
      type: object
      description: The place to which a person is limited.
      properties:
        environment:
          type: string
          nullable: true
          description: Return `project/environment`; null if no environment has this
            place any more. The limit still holds.
          readOnly: true
        cluster_id:
          type: string
          format: uuid
        namespace:
          type: string
      required:
      - cluster_id
      - environment
      - namespace
    MemberPage:
      type: object
      description: A page of MemberOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Member'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    MemberPlan:
      type: object
      description: A stack member's own plan and resource requests under one plan
        of the stack.
      properties:
        plan:
          type: string
        of_package:
          type: string
        requests:
          allOf:
          - $ref: '#/components/schemas/Requests'
          nullable: true
      required:
      - of_package
      - plan
      - requests
    MemberRequest:
      type: object
      description: A person to invite. Administrators of the portal can pass `password`
        to create an account for a new person.
      properties:
        email:
          type: string
          format: email
          minLength: 1
          maxLength: 254
        role:
          $ref: '#/components/schemas/RoleEnum'
        environment:
          type: string
          nullable: true
          minLength: 1
          description: Limit the person to this environment, as `project/environment`;
            null for the whole organization.
          maxLength: 61
        name:
          type: string
          maxLength: 120
        password:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - email
      - role
      additionalProperties: false
    MemberStateEnum:
      enum:
      - member
      - invited
      type: string
    MethodEnum:
      enum:
      - volumes
      - export
      - archive
      type: string
    MetricCheck:
      type: object
      description: A comparison of a metric with its threshold or with the live version.
      properties:
        is_passed:
          type: boolean
        text:
          type: string
      required:
      - is_passed
      - text
    Metrics:
      type: object
      description: Plots on a shared time axis, and current usage, which needs no
        monitoring in the cluster.
      properties:
        state:
          $ref: '#/components/schemas/MetricsStateEnum'
        detail:
          type: string
        source:
          type: string
        to:
          type: string
          format: date-time
        step:
          type: integer
          description: Interval between the points of `times`, in seconds.
        times:
          type: array
          items:
            type: integer
          description: In Unix time (seconds); at most 300.
        panels:
          type: array
          items:
            $ref: '#/components/schemas/Panel'
        marks:
          type: array
          items:
            $ref: '#/components/schemas/Mark'
        now:
          $ref: '#/components/schemas/Now'
        hint:
          allOf:
          - $ref: '#/components/schemas/MetricsHint'
          nullable: true
        from:
          type: string
          format: date-time
      required:
      - detail
      - from
      - hint
      - marks
      - now
      - panels
      - source
      - state
      - step
      - times
      - to
    MetricsHint:
      type: object
      description: Why the panels of the package are empty.
      properties:
        code:
          type: string
          description: metrics.off or metrics.not_collected.
        detail:
          type: string
        setting:
          type: string
          description: The value of the service to set to true, if any.
      required:
      - code
      - detail
      - setting
    MetricsStateEnum:
      enum:
      - ready
      - no_data
      - unreachable
      - not_installed
      - simulated
      type: string
    ModeEnum:
      enum:
      - cluster
      - namespace
      type: string
    ModelDrift:
      type: object
      description: The distributions of one version.
      properties:
        version:
          type: string
        features:
          type: array
          items:
            $ref: '#/components/schemas/ModelFeature'
        problem:
          type: string
          description: Why there are none.
      required:
      - features
      - problem
      - version
    ModelFeature:
      type: object
      description: The distribution of an input or a prediction.
      properties:
        kind:
          type: string
          description: input or prediction.
        name:
          type: string
        psi:
          type: number
          format: double
          nullable: true
          description: The population stability index of the last window.
        has_drifted:
          type: boolean
        bins:
          type: array
          items:
            $ref: '#/components/schemas/FeatureBin'
      required:
      - bins
      - has_drifted
      - kind
      - name
      - psi
    ModelStageEnum:
      enum:
      - checking
      - waiting
      - building
      - starting
      - canary
      - promoting
      - live
      - retired
      - rejected
      - rolled_back
      - failed
      - superseded
      type: string
    ModelTraffic:
      type: object
      description: A running version and its percentage of the requests.
      properties:
        version:
          type: string
        weight:
          type: integer
      required:
      - version
      - weight
    ModelVersion:
      type: object
      description: A version of a registered model under the promotion rules.
      properties:
        id:
          type: string
          format: uuid
        model:
          type: string
        number:
          type: integer
        stage:
          $ref: '#/components/schemas/ModelStageEnum'
        since:
          type: string
          format: date-time
        reason:
          type: string
        digest:
          type: string
          description: Of its files; empty until they are copied.
        metrics:
          type: object
          additionalProperties:
            type: number
            format: double
        checks:
          type: array
          items:
            $ref: '#/components/schemas/MetricCheck'
        approvals:
          type: array
          items:
            $ref: '#/components/schemas/SignOff'
          readOnly: true
        approvals_missing:
          type: integer
          description: Return how many people must still approve it.
          readOnly: true
        was_live:
          type: boolean
        operation:
          type: string
          format: uuid
          nullable: true
          description: That of its stage.
      required:
      - approvals
      - approvals_missing
      - checks
      - digest
      - id
      - metrics
      - model
      - number
      - operation
      - reason
      - since
      - stage
      - was_live
    ModelVersions:
      type: object
      description: The promotion rules and model versions of a service.
      properties:
        is_offered:
          type: boolean
          description: Whether its package serves models.
        model:
          type: string
          description: Its name in the registry; empty without promotion rules.
        approvals_needed:
          type: integer
        problem:
          type: string
          description: What keeps versions from arriving or advancing.
        traffic:
          type: array
          items:
            $ref: '#/components/schemas/ModelTraffic'
        results:
          type: array
          items:
            $ref: '#/components/schemas/ModelVersion'
          description: The newest 50, and those in use.
        retraining_job:
          type: string
        retraining_note:
          type: string
          description: What blocks a retraining.
        retrainings:
          type: array
          items:
            $ref: '#/components/schemas/Retraining'
      required:
      - approvals_needed
      - is_offered
      - model
      - problem
      - results
      - retraining_job
      - retraining_note
      - retrainings
      - traffic
    Money:
      type: object
      description: An amount of money.
      properties:
        currency:
          type: string
        amount:
          type: string
          format: decimal
          pattern: ^-?\d{0,18}(?:\.\d{0,2})?$
      required:
      - amount
      - currency
    Monitoring:
      type: object
      description: The source of a cluster's metrics. While none is in use, `found`
        lists Services that look like a Prometheus.
      properties:
        state:
          $ref: '#/components/schemas/MonitoringStateEnum'
        detail:
          type: string
        service:
          allOf:
          - $ref: '#/components/schemas/MonitoringService'
          nullable: true
        endpoint:
          allOf:
          - $ref: '#/components/schemas/Prometheus'
          nullable: true
        found:
          type: array
          items:
            $ref: '#/components/schemas/Prometheus'
        operation:
          type: string
          format: uuid
          nullable: true
      required:
      - detail
      - endpoint
      - found
      - operation
      - service
      - state
    MonitoringRequest:
      type: object
      description: An empty body installs the package `monitoring`; `endpoint` selects
        an existing Prometheus.
      properties:
        endpoint:
          $ref: '#/components/schemas/PrometheusRequest'
      additionalProperties: false
    MonitoringService:
      type: object
      description: The installed package.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    MonitoringStateEnum:
      enum:
      - not_installed
      - installing
      - ready
      - unreachable
      - no_rights
      type: string
    MonthUsage:
      type: object
      description: The usage of a month.
      properties:
        month:
          type: string
        months:
          type: array
          items:
            type: string
          description: Months with usage, newest first.
        lines:
          type: array
          items:
            $ref: '#/components/schemas/ServiceUsage'
        total:
          $ref: '#/components/schemas/UsedAmounts'
        cut:
          type: boolean
          description: The lines are truncated; the export has all of them.
      required:
      - cut
      - lines
      - month
      - months
      - total
    MonthlyStatement:
      type: object
      description: A month's costs and availability; the provider and the customer
        get the same.
      properties:
        provider:
          type: string
        provider_name:
          type: string
        organization:
          type: string
        organization_name:
          type: string
        month:
          type: string
        months:
          type: array
          items:
            type: string
          description: Since the first install, newest first.
        is_final:
          type: boolean
          description: The month is closed, and its figures no longer change.
        lines:
          type: array
          items:
            $ref: '#/components/schemas/CustomerUsage'
        total:
          $ref: '#/components/schemas/UsedAmounts'
        services:
          type: array
          items:
            $ref: '#/components/schemas/StatementService'
        availability:
          $ref: '#/components/schemas/ServiceLevel'
      required:
      - availability
      - is_final
      - lines
      - month
      - months
      - organization
      - organization_name
      - provider
      - provider_name
      - services
      - total
    MoveChannelRequest:
      type: object
      description: A channel, and the version that it points to from now on.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
        version:
          type: string
          minLength: 1
          maxLength: 60
      required:
      - name
      - version
      additionalProperties: false
    MovePlan:
      type: object
      description: What a move would do.
      properties:
        services:
          type: array
          items:
            $ref: '#/components/schemas/MovedService'
        rebound:
          type: array
          items:
            type: string
          description: 'Services that stay: the cluster has one of their name to bind
            to.'
        interruption_seconds:
          type: integer
          description: An estimate.
        refusals:
          type: array
          items:
            type: string
          description: Empty when it can be requested.
      required:
      - interruption_seconds
      - rebound
      - refusals
      - services
    MoveRequest:
      type: object
      description: The cluster to move to, and the other services that may move too.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
        services:
          type: array
          items:
            type: string
            format: uuid
          description: Ids from the plan.
          maxItems: 20
      required:
      - cluster
      additionalProperties: false
    MovedByEnum:
      enum:
      - standby
      - volumes
      - install
      type: string
    MovedService:
      type: object
      description: A service that moves.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        namespace:
          type: string
        moved_by:
          $ref: '#/components/schemas/MovedByEnum'
        bytes:
          type: integer
          description: The size of its last backup, or else the capacity of its volumes.
        is_measured:
          type: boolean
          description: False when `bytes` is the capacity.
        changes_storage_class:
          type: boolean
          description: The cluster lacks its class; it gets the default.
        notes:
          type: array
          items:
            type: string
          description: What the move would lose.
      required:
      - bytes
      - changes_storage_class
      - id
      - is_measured
      - moved_by
      - name
      - namespace
    Mute:
      type: object
      description: A mute.
      properties:
        id:
          type: string
          format: uuid
        until:
          type: string
          format: date-time
        reason:
          type: string
        severity:
          type: array
          items:
            $ref: '#/components/schemas/AlertSeverityEnum'
        cluster:
          type: string
          format: uuid
          nullable: true
        service:
          type: string
          format: uuid
          nullable: true
        package:
          type: string
        created_by:
          type: string
          format: email
          nullable: true
        created_at:
          type: string
          format: date-time
      required:
      - cluster
      - created_at
      - id
      - package
      - reason
      - service
      - severity
      - until
    MutePage:
      type: object
      description: A page of MuteOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Mute'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    MuteRequest:
      type: object
      description: Which alerts to mute, and until when. An empty field matches all
        alerts.
      properties:
        until:
          type: string
          format: date-time
        reason:
          type: string
          default: ''
          maxLength: 200
        severity:
          type: array
          items:
            $ref: '#/components/schemas/AlertSeverityEnum'
        cluster:
          type: string
          format: uuid
          nullable: true
        service:
          type: string
          format: uuid
          nullable: true
        package:
          type: string
          default: ''
          maxLength: 100
      required:
      - until
      additionalProperties: false
    NameCheck:
      type: object
      description: Whether a name can be used.
      properties:
        available:
          type: boolean
        reason:
          type: string
          nullable: true
      required:
      - available
      - reason
    NamedRequest:
      type: object
      description: A user or a database.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 63
      required:
      - name
      additionalProperties: false
    Names:
      type: object
      description: Name suggestions and checks for use while the user types.
      properties:
        suggested:
          type: string
        name:
          $ref: '#/components/schemas/NameCheck'
        namespace:
          $ref: '#/components/schemas/NamespaceCheck'
        kept:
          allOf:
          - $ref: '#/components/schemas/KeptData'
          nullable: true
      required:
      - kept
      - name
      - namespace
      - suggested
    NamesRequest:
      type: object
      description: The names that the user has typed so far.
      properties:
        package:
          type: string
          minLength: 1
          maxLength: 141
          pattern: ^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$
        name:
          type: string
          maxLength: 300
        cluster:
          type: string
          maxLength: 63
        namespace:
          type: string
          maxLength: 300
      additionalProperties: false
    Namespace:
      type: object
      description: A namespace and the Pod Security level it enforces.
      properties:
        name:
          type: string
        pod_security:
          type: string
      required:
      - name
      - pod_security
    NamespaceCheck:
      type: object
      description: What is known of a namespace.
      properties:
        suggested:
          type: string
        exists:
          type: boolean
          nullable: true
        reason:
          type: string
          nullable: true
      required:
      - exists
      - reason
      - suggested
    NamespaceTotal:
      type: object
      description: The services in a namespace.
      properties:
        name:
          type: string
        services:
          type: integer
      required:
      - name
      - services
    NewAddressRequest:
      type: object
      description: The address of a new account.
      properties:
        email:
          type: string
          format: email
          minLength: 1
          maxLength: 254
      required:
      - email
      additionalProperties: false
    NewFactor:
      type: object
      description: Recovery codes, shown only once; empty if the earlier ones stay
        valid.
      properties:
        recovery_codes:
          type: array
          items:
            type: string
      required:
      - recovery_codes
    NewFactorKindEnum:
      enum:
      - totp
      - passkey
      - recovery_codes
      type: string
    NewFactorRequest:
      type: object
      description: A new factor, with the answer to its setup.
      properties:
        code:
          type: string
          default: ''
          maxLength: 40
        passkey:
          type: object
          additionalProperties: {}
        kind:
          $ref: '#/components/schemas/NewFactorKindEnum'
        name:
          type: string
          minLength: 1
          default: Passkey
          maxLength: 60
      required:
      - kind
      additionalProperties: false
    NewJoin:
      type: object
      description: A new join with its command, which is shown only once.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        namespace:
          type: string
        state:
          $ref: '#/components/schemas/State822Enum'
        expires_at:
          type: string
          format: date-time
        kubectl_context:
          type: string
          description: The context of the last attempt.
          readOnly: true
        refusal:
          allOf:
          - $ref: '#/components/schemas/JoinRefusal'
          nullable: true
        cluster:
          type: string
          format: uuid
          nullable: true
        operation:
          type: string
          format: uuid
          nullable: true
        command:
          type: string
          description: Return the command to run where kubectl works.
          readOnly: true
        will_create:
          allOf:
          - $ref: '#/components/schemas/WillCreate'
          readOnly: true
      required:
      - cluster
      - command
      - expires_at
      - id
      - kubectl_context
      - name
      - namespace
      - operation
      - refusal
      - state
      - will_create
    NewScopedToken:
      type: object
      description: A new token of a service account; `token` is shown only once.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        prefix:
          type: string
        created_at:
          type: string
          format: date-time
        expires_at:
          type: string
          format: date-time
          nullable: true
        last_used_at:
          type: string
          format: date-time
          nullable: true
        token:
          type: string
          description: Return the token itself.
          readOnly: true
        scopes:
          type: array
          items:
            $ref: '#/components/schemas/ScopesEnum'
        cluster:
          type: string
          format: uuid
          nullable: true
        namespace:
          type: string
      required:
      - cluster
      - created_at
      - expires_at
      - id
      - last_used_at
      - name
      - namespace
      - prefix
      - scopes
      - token
    NewToken:
      type: object
      description: A new token; `token` is shown only once.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        prefix:
          type: string
        created_at:
          type: string
          format: date-time
        expires_at:
          type: string
          format: date-time
          nullable: true
        last_used_at:
          type: string
          format: date-time
          nullable: true
        token:
          type: string
          description: Return the token itself.
          readOnly: true
      required:
      - created_at
      - expires_at
      - id
      - last_used_at
      - name
      - prefix
      - token
    Node:
      type: object
      description: A node; `requested` is null when the portal cannot list pods.
      properties:
        name:
          type: string
        zone:
          type: string
        ready:
          type: boolean
        unschedulable:
          type: boolean
        roles:
          type: array
          items:
            type: string
        allocatable:
          $ref: '#/components/schemas/Room'
        requested:
          allOf:
          - $ref: '#/components/schemas/Room'
          nullable: true
      required:
      - allocatable
      - name
      - ready
      - requested
      - roles
      - unschedulable
      - zone
    Notice:
      type: object
      description: 'One message about an alert: its channel and its delivery state.'
      properties:
        channel:
          $ref: '#/components/schemas/NoticeChannel'
        event:
          $ref: '#/components/schemas/EventEnum'
        state:
          $ref: '#/components/schemas/NoticeStateEnum'
        created_at:
          type: string
          format: date-time
        delivered_at:
          type: string
          format: date-time
          nullable: true
        error:
          type: string
      required:
      - channel
      - created_at
      - delivered_at
      - error
      - event
      - state
    NoticeChannel:
      type: object
      description: The channel of a notification.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        kind:
          $ref: '#/components/schemas/ChannelKindEnum'
      required:
      - id
      - kind
      - name
    NoticeStateEnum:
      enum:
      - waiting
      - delivered
      - failed
      type: string
    Notices:
      type: object
      description: The messages about alerts.
      properties:
        waiting:
          type: integer
        failing:
          type: array
          items:
            $ref: '#/components/schemas/FailingChannel'
          description: The failing channels of your organizations.
        failing_count:
          type: integer
      required:
      - failing
      - failing_count
      - waiting
    Now:
      type: object
      description: 'Current usage: CPU in cores, memory in bytes.'
      properties:
        cpu:
          $ref: '#/components/schemas/Amounts'
        memory:
          $ref: '#/components/schemas/Amounts'
        restarts:
          type: integer
          nullable: true
        volumes:
          type: array
          items:
            $ref: '#/components/schemas/VolumeUse'
      required:
      - cpu
      - memory
      - restarts
      - volumes
    NullEnum:
      enum:
      - null
    Objects:
      type: object
      description: The workloads, pods and volumes of a service as last observed.
      properties:
        observed_at:
          type: string
          format: date-time
          nullable: true
        workloads:
          type: array
          items:
            $ref: '#/components/schemas/ObservedWorkload'
        claims:
          type: array
          items:
            $ref: '#/components/schemas/ObservedClaim'
        others:
          type: array
          items:
            $ref: '#/components/schemas/ObservedObject'
      required:
      - claims
      - observed_at
      - others
      - workloads
    ObservedClaim:
      type: object
      description: A volume claim.
      properties:
        name:
          type: string
        phase:
          type: string
        size:
          type: string
        storage_class:
          type: string
      required:
      - name
      - phase
      - size
      - storage_class
    ObservedObject:
      type: object
      description: An object that is neither a workload nor a claim.
      properties:
        kind:
          type: string
        name:
          type: string
      required:
      - kind
      - name
    ObservedPod:
      type: object
      description: A pod; `reason` and `message` are empty while it is healthy.
      properties:
        name:
          type: string
        phase:
          type: string
        ready:
          type: boolean
        node:
          type: string
        zone:
          type: string
        restarts:
          type: integer
        reason:
          type: string
        message:
          type: string
        started_at:
          type: string
          format: date-time
          nullable: true
      required:
      - message
      - name
      - node
      - phase
      - ready
      - reason
      - restarts
      - started_at
      - zone
    ObservedWorkload:
      type: object
      description: A workload with its pods; the pods of no workload are listed under
        an empty name.
      properties:
        kind:
          type: string
        name:
          type: string
        component:
          type: string
        title:
          type: string
        ready:
          type: integer
        desired:
          type: integer
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
        pods:
          type: array
          items:
            $ref: '#/components/schemas/ObservedPod'
      required:
      - component
      - desired
      - kind
      - name
      - pods
      - ready
      - reason
      - title
      - verdict
    OfferClusterRequest:
      type: object
      description: An offer. The default quota is 2 cores, 4Gi of memory, 20Gi of
        storage, no GPU and 5 services.
      properties:
        quota:
          $ref: '#/components/schemas/ShareQuotaRequest'
        packages:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 141
          description: Empty allows all.
          maxItems: 100
        pod_security:
          $ref: '#/components/schemas/PodSecurityEnum'
        domain:
          description: Ingresses may use it and its subdomains. Empty allows none.
          oneOf:
          - type: string
            maxLength: 200
            pattern: ^(([a-z0-9][a-z0-9-]*\.)+[a-z0-9-]+)?$
          - type: string
            maxLength: 0
        networks:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 50
          description: The private networks that pods may reach, in CIDR notation.
          maxItems: 20
        cluster:
          type: string
          minLength: 1
          description: Name or id.
          maxLength: 63
        guest:
          type: string
          minLength: 1
          description: The slug of an organization.
          maxLength: 40
          pattern: ^[-a-zA-Z0-9_]+$
        namespace:
          type: string
          minLength: 1
          description: A new one; by default as `guest`.
          maxLength: 63
      required:
      - cluster
      - guest
      additionalProperties: false
    OfferManagementRequest:
      type: object
      description: An offer to manage the services of a package.
      properties:
        availability_targets:
          type: object
          additionalProperties:
            type: number
            format: double
            maximum: 100
            minimum: 50
          description: The availability in percent that the provider aims at, by plan;
            `*` stands for all other plans.
      additionalProperties: false
    OpenAlerts:
      type: object
      description: How many alerts are open.
      properties:
        critical:
          type: integer
        warning:
          type: integer
      required:
      - critical
      - warning
    Operation:
      type: object
      description: An operation, in progress or finished.
      properties:
        id:
          type: string
          format: uuid
        kind:
          type: string
        summary:
          type: string
        generation:
          type: integer
          description: The generation of the subject that it applies; 0 if there is
            none.
        changes:
          type: array
          items:
            $ref: '#/components/schemas/FieldChange'
          nullable: true
        state:
          $ref: '#/components/schemas/OperationStateEnum'
        subject:
          allOf:
          - $ref: '#/components/schemas/Subject'
          readOnly: true
        organization:
          type: string
        requested_by:
          type: string
          format: email
          nullable: true
          readOnly: true
        created_at:
          type: string
          format: date-time
        started_at:
          type: string
          format: date-time
          nullable: true
        finished_at:
          type: string
          format: date-time
          nullable: true
        deadline_at:
          type: string
          format: date-time
          nullable: true
        attempt:
          type: integer
        parent:
          type: string
          format: uuid
          nullable: true
        superseded_by:
          type: string
          format: uuid
          nullable: true
          description: The newer request that superseded it.
        applied:
          type: boolean
          description: Return whether the requested change has been applied, whether
            or not the result works.
          readOnly: true
        steps:
          type: array
          items:
            $ref: '#/components/schemas/Step'
        workloads:
          type: array
          items:
            $ref: '#/components/schemas/WorkloadRow'
        error:
          allOf:
          - $ref: '#/components/schemas/OperationError'
          nullable: true
        result:
          nullable: true
        usual_seconds:
          type: integer
          nullable: true
          readOnly: true
        can_cancel:
          type: boolean
          description: Return whether the operation can still be stopped.
          readOnly: true
        queue_position:
          type: integer
          nullable: true
          description: The place of a queued operation among those that wait for a
            worker, from 1; only in `operations_show` and `operations_list`. Organizations
            take turns, so it can rise. Null while another operation on its subject
            runs, and for kinds with their own queue, such as checks.
          readOnly: true
      required:
      - applied
      - attempt
      - can_cancel
      - changes
      - created_at
      - deadline_at
      - error
      - finished_at
      - generation
      - id
      - kind
      - organization
      - parent
      - queue_position
      - requested_by
      - result
      - started_at
      - state
      - steps
      - subject
      - summary
      - superseded_by
      - usual_seconds
      - workloads
    OperationError:
      type: object
      description: Why an operation ended without doing what was asked.
      properties:
        code:
          type: string
        title:
          type: string
        detail:
          type: string
        whose:
          $ref: '#/components/schemas/WhoseEnum'
        cause:
          allOf:
          - $ref: '#/components/schemas/Cause'
          nullable: true
        kept:
          type: string
        next:
          type: array
          items:
            $ref: '#/components/schemas/Way'
        fields:
          type: object
          additionalProperties: {}
      required:
      - cause
      - code
      - detail
      - kept
      - next
      - title
      - whose
    OperationEvent:
      type: object
      description: One event of an operation.
      properties:
        seq:
          type: integer
        at:
          type: string
          format: date-time
        event:
          type: string
        step:
          type: string
        level:
          type: string
        message:
          type: string
        data: {}
      required:
      - at
      - data
      - event
      - level
      - message
      - seq
      - step
    OperationLine:
      type: object
      description: 'An operation in a list: a subset of its fields, with the same
        names and meanings.'
      properties:
        id:
          type: string
          format: uuid
        kind:
          type: string
        summary:
          type: string
        state:
          $ref: '#/components/schemas/OperationStateEnum'
        subject:
          allOf:
          - $ref: '#/components/schemas/Subject'
          readOnly: true
        requested_by:
          type: string
          format: email
          nullable: true
        created_at:
          type: string
          format: date-time
        started_at:
          type: string
          format: date-time
          nullable: true
        finished_at:
          type: string
          format: date-time
          nullable: true
        parent:
          type: string
          format: uuid
          nullable: true
        error:
          allOf:
          - $ref: '#/components/schemas/Reason'
          nullable: true
          readOnly: true
      required:
      - created_at
      - error
      - finished_at
      - id
      - kind
      - parent
      - started_at
      - state
      - subject
      - summary
    OperationLinePage:
      type: object
      description: A page of OperationLineOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/OperationLine'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    OperationMessage:
      type: object
      description: One message of the event stream; `data` is the JSON of an OperationEvent.
      properties:
        id:
          type: string
        event:
          type: string
        data:
          type: string
    OperationPage:
      type: object
      description: A page of OperationOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Operation'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    OperationStateEnum:
      enum:
      - queued
      - running
      - verifying
      - cancelling
      - succeeded
      - failed
      - cancelled
      - superseded
      type: string
    OperationStory:
      type: object
      description: The events of an operation after a sequence number.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/OperationEvent'
      required:
      - results
    OperationSummary:
      type: object
      description: A summary of an operation.
      properties:
        id:
          type: string
          format: uuid
        kind:
          type: string
        state:
          $ref: '#/components/schemas/OperationStateEnum'
        summary:
          type: string
      required:
      - id
      - kind
      - state
      - summary
    Options:
      type: object
      description: The choices offered by the install form.
      properties:
        namespaces:
          type: array
          items:
            $ref: '#/components/schemas/Namespace'
        storage_classes:
          type: array
          items:
            $ref: '#/components/schemas/StorageClass'
        ingress_classes:
          type: array
          items:
            $ref: '#/components/schemas/IngressClass'
      required:
      - ingress_classes
      - namespaces
      - storage_classes
    Organization:
      type: object
      description: An organization, with the current user's role.
      properties:
        id:
          type: string
          format: uuid
        slug:
          type: string
        name:
          type: string
        role:
          type: string
          description: Return the current user's role.
          readOnly: true
        consoles:
          $ref: '#/components/schemas/ConsolesEnum'
        needs_second_person:
          type: boolean
          description: Whether an approval must come from another member.
        created_at:
          type: string
          format: date-time
      required:
      - consoles
      - created_at
      - id
      - name
      - needs_second_person
      - role
      - slug
    OrganizationName:
      type: object
      description: An organization as others may see it.
      properties:
        slug:
          type: string
        name:
          type: string
      required:
      - name
      - slug
    OrganizationPage:
      type: object
      description: A page of OrganizationOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Organization'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    OrganizationRequest:
      type: object
      description: A new organization.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
        slug:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
      required:
      - name
      additionalProperties: false
    OrganizationSignOnRequest:
      type: object
      description: A change of an organization's sign-in settings.
      properties:
        provider:
          allOf:
          - $ref: '#/components/schemas/IdentityProviderRequest'
          nullable: true
          description: Null removes it.
        mappings:
          type: array
          items:
            $ref: '#/components/schemas/GroupMappingRequest'
          maxItems: 500
        requires_sso:
          type: boolean
        requires_second_factor:
          type: boolean
      minProperties: 1
      additionalProperties: false
    OutcomeEnum:
      enum:
      - passed
      - partial
      - failed
      type: string
    Override:
      type: object
      description: A value that a policy has put over the person's. Changing the value
        ends it.
      properties:
        path:
          type: string
        kind:
          type: string
        value: {}
        own:
          nullable: true
          description: The value before any policy changed it.
      required:
      - kind
      - own
      - path
      - value
    Overview:
      type: object
      description: 'The home page: items that need attention, service and alert counts,
        and recent operations.'
      properties:
        needs_attention:
          type: array
          items:
            $ref: '#/components/schemas/Attention'
        counts:
          $ref: '#/components/schemas/HealthCounts'
        open_alerts:
          $ref: '#/components/schemas/OpenAlerts'
        waiting:
          type: array
          items:
            $ref: '#/components/schemas/Attention'
          description: The pending approvals of requests and of model versions.
        recent:
          type: array
          items:
            $ref: '#/components/schemas/Operation'
      required:
      - counts
      - needs_attention
      - open_alerts
      - recent
    OwnOrganization:
      type: object
      description: An organization of the person, with their role.
      properties:
        slug:
          type: string
        name:
          type: string
        role:
          $ref: '#/components/schemas/RoleEnum'
        limit:
          allOf:
          - $ref: '#/components/schemas/MemberLimit'
          nullable: true
          description: Null for the whole organization.
        needs:
          type: array
          items:
            type: string
          description: 'What the organization requires and this session or token lacks,
            if anything: second_factor, sso.'
      required:
      - name
      - role
      - slug
    OwnProvider:
      type: object
      description: An identity provider to which the person can link their account.
      properties:
        name:
          type: string
        organization:
          type: string
          nullable: true
        is_linked:
          type: boolean
      required:
      - is_linked
      - name
      - organization
    Package:
      type: object
      description: The details of a package, for one version.
      properties:
        kind:
          $ref: '#/components/schemas/PackageKindEnum'
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        category:
          type: string
        icon_url:
          type: string
          description: Return the icon URL; it changes with the version and with a
            corrected icon, so it can be cached.
          readOnly: true
        version:
          type: string
          description: Return the version shown.
          readOnly: true
        app_version:
          type: string
          description: Return the version of the packaged server.
          readOnly: true
        license:
          type: string
          description: Return the licence of the server.
          readOnly: true
        installs:
          type: integer
        plans:
          type: array
          items:
            $ref: '#/components/schemas/Plan'
          readOnly: true
        members:
          type: array
          items:
            $ref: '#/components/schemas/PackageMember'
          readOnly: true
        provider:
          $ref: '#/components/schemas/ProviderName'
        listing:
          $ref: '#/components/schemas/ListingEnum'
        badges:
          type: array
          items:
            $ref: '#/components/schemas/BadgesEnum'
          readOnly: true
        successor:
          type: string
          description: Return the version or package to use in its place.
          readOnly: true
        publishers:
          type: integer
          nullable: true
          readOnly: true
        binding_type:
          type: string
          description: Return the type of the binding that its services publish, or
            "" if they publish none.
          readOnly: true
        conformance:
          allOf:
          - $ref: '#/components/schemas/Conformance'
          nullable: true
          readOnly: true
        state:
          allOf:
          - $ref: '#/components/schemas/VersionStateEnum'
          readOnly: true
        reason:
          type: string
          description: Return why the version was deprecated or withdrawn.
          readOnly: true
        versions:
          type: array
          items:
            $ref: '#/components/schemas/Version'
          readOnly: true
        readme_markdown:
          type: string
          description: Return the README as its provider wrote it.
          readOnly: true
        readme_html:
          type: string
          description: Return the README as sanitized HTML.
          readOnly: true
        management:
          allOf:
          - $ref: '#/components/schemas/Management'
          readOnly: true
        capabilities:
          type: array
          items:
            $ref: '#/components/schemas/PackageCapability'
          readOnly: true
        creates:
          type: array
          items:
            type: string
          readOnly: true
        requires:
          type: object
          additionalProperties: {}
          readOnly: true
        links:
          type: array
          items:
            $ref: '#/components/schemas/Link'
          readOnly: true
        maintainer:
          type: string
          description: Return who maintains the package.
          readOnly: true
        scaling:
          type: array
          items:
            $ref: '#/components/schemas/PackageScaling'
          readOnly: true
        endpoints:
          type: array
          items:
            $ref: '#/components/schemas/PackageEndpoint'
          readOnly: true
        notes:
          type: string
          description: Return the notes to read before installing.
          readOnly: true
        keywords:
          type: array
          items:
            type: string
      required:
      - app_version
      - badges
      - binding_type
      - capabilities
      - category
      - conformance
      - creates
      - endpoints
      - icon_url
      - installs
      - keywords
      - kind
      - license
      - links
      - listing
      - maintainer
      - management
      - members
      - name
      - notes
      - plans
      - provider
      - publishers
      - readme_html
      - readme_markdown
      - reason
      - requires
      - scaling
      - state
      - successor
      - summary
      - title
      - version
      - versions
    PackageCapability:
      type: object
      description: One part of what "managed" means for an engine.
      properties:
        name:
          type: string
        title:
          type: string
        state:
          $ref: '#/components/schemas/CapabilityStateEnum'
        detail:
          type: string
          description: What the package does, or why it does not.
      required:
      - detail
      - name
      - state
      - title
    PackageCard:
      type: object
      description: What a card of the catalogue shows.
      properties:
        kind:
          $ref: '#/components/schemas/PackageKindEnum'
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        category:
          type: string
        icon_url:
          type: string
          description: Return the icon URL; it changes with the version and with a
            corrected icon, so it can be cached.
          readOnly: true
        version:
          type: string
        app_version:
          type: string
        license:
          type: string
          description: Return the licence of the server.
          readOnly: true
        installs:
          type: integer
        plans:
          type: array
          items:
            type: string
          readOnly: true
        members:
          type: array
          items:
            $ref: '#/components/schemas/CardMember'
          readOnly: true
        provider:
          $ref: '#/components/schemas/ProviderName'
        listing:
          $ref: '#/components/schemas/ListingEnum'
        badges:
          type: array
          items:
            $ref: '#/components/schemas/BadgesEnum'
          readOnly: true
        successor:
          type: string
          description: Return the version or package to use in place of a deprecated
            one.
          readOnly: true
        publishers:
          type: integer
          nullable: true
          readOnly: true
        binding_type:
          type: string
          description: Return the type of the binding that its services publish, or
            "" if they publish none.
          readOnly: true
        conformance:
          allOf:
          - $ref: '#/components/schemas/Promises'
          nullable: true
          readOnly: true
      required:
      - app_version
      - badges
      - binding_type
      - category
      - conformance
      - icon_url
      - installs
      - kind
      - license
      - listing
      - members
      - name
      - plans
      - provider
      - publishers
      - successor
      - summary
      - title
      - version
    PackageCardPage:
      type: object
      description: A page of PackageCardOut.
      properties:
        facets:
          $ref: '#/components/schemas/Facets'
        did_you_mean:
          type: string
          nullable: true
        results:
          type: array
          items:
            $ref: '#/components/schemas/PackageCard'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - did_you_mean
      - facets
      - limit
      - next
      - previous
      - results
    PackageEndpoint:
      type: object
      description: An endpoint of a service.
      properties:
        name:
          type: string
        service:
          type: string
        port:
          type: integer
        scope:
          type: string
        protocol:
          type: string
      required:
      - name
      - port
      - protocol
      - scope
      - service
    PackageKindEnum:
      enum:
      - package
      - stack
      type: string
    PackageMember:
      type: object
      description: 'One service of a stack: its package, its plans, and the members
        it is bound to.'
      properties:
        name:
          type: string
        title:
          type: string
        package:
          type: string
        icon_url:
          type: string
          description: Return the icon of its package.
          readOnly: true
        package_title:
          type: string
        version:
          type: string
        app_version:
          type: string
        optional:
          type: boolean
        bound_to:
          type: array
          items:
            type: string
        plans:
          type: array
          items:
            $ref: '#/components/schemas/MemberPlan'
      required:
      - app_version
      - bound_to
      - icon_url
      - name
      - optional
      - package
      - package_title
      - plans
      - title
      - version
    PackageRef:
      type: object
      description: A reference to a package.
      properties:
        name:
          type: string
        provider:
          type: string
          description: The first part of the package reference provider/name.
        title:
          type: string
        icon_url:
          type: string
      required:
      - icon_url
      - name
      - provider
      - title
    PackageScaling:
      type: object
      description: A component of a service that can be scaled.
      properties:
        component:
          type: string
        title:
          type: string
        path:
          type: string
        minimum:
          type: integer
        maximum:
          type: integer
        allowed:
          type: array
          items:
            type: integer
        out:
          type: string
        reason:
          type: string
        in:
          type: string
      required:
      - component
      - in
      - maximum
      - minimum
      - out
      - path
      - title
    PackageShare:
      type: object
      description: An organization that a package is shared with.
      properties:
        organization:
          type: string
        since:
          type: string
          format: date-time
        state:
          $ref: '#/components/schemas/PackageShareStateEnum'
      required:
      - organization
      - since
      - state
    PackageSharePage:
      type: object
      description: A page of PackageShareOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/PackageShare'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    PackageShareStateEnum:
      enum:
      - pending
      - accepted
      - declined
      type: string
    PackageTitle:
      type: object
      description: The name and the title of a package.
      properties:
        name:
          type: string
        title:
          type: string
      required:
      - name
      - title
    PackageTotal:
      type: object
      description: The services of a package.
      properties:
        name:
          type: string
        provider:
          type: string
        title:
          type: string
        icon_url:
          type: string
        category:
          type: string
        is_job:
          type: boolean
        counts:
          $ref: '#/components/schemas/VerdictCounts'
      required:
      - category
      - counts
      - icon_url
      - is_job
      - name
      - provider
      - title
    PackageVerification:
      type: object
      description: The latest result of a package on a cluster.
      properties:
        cluster:
          type: string
        package:
          type: string
        title:
          type: string
        version:
          type: string
        outcome:
          allOf:
          - $ref: '#/components/schemas/OutcomeEnum'
          description: '`partial`: nothing failed, but a check could not be made.'
        report:
          type: string
          description: Plain text for a bug report, without secrets.
        created_at:
          type: string
          format: date-time
      required:
      - cluster
      - created_at
      - outcome
      - package
      - report
      - title
      - version
    PackageVerificationPage:
      type: object
      description: A page of PackageVerificationOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/PackageVerification'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    Page:
      type: object
      description: A web UI of a service.
      properties:
        name:
          type: string
        title:
          type: string
        found:
          type: boolean
          description: 'Not declared by the package: detected from the port''s name
            or number.'
        url:
          type: string
          description: URL of the web UI. Visitors without a session are redirected
            to the portal.
        open_path:
          type: string
          description: Portal path that signs the user in to the web UI and redirects
            to it.
      required:
      - found
      - name
      - open_path
      - title
      - url
    Pages:
      type: object
      description: The web UIs of a service. `refusal` says why they cannot be opened.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Page'
        refusal:
          type: string
      required:
      - refusal
      - results
    Panel:
      type: object
      description: A graph. `problem` says why it, or a part of it, could not be read.
      properties:
        id:
          type: string
        title:
          type: string
        help:
          type: string
        kind:
          $ref: '#/components/schemas/PanelKindEnum'
        unit:
          $ref: '#/components/schemas/PanelUnitEnum'
        series:
          type: array
          items:
            $ref: '#/components/schemas/Series'
        problem:
          type: string
      required:
      - help
      - id
      - kind
      - problem
      - series
      - title
      - unit
    PanelKindEnum:
      enum:
      - line
      - area
      - stat
      - bar
      type: string
    PanelUnitEnum:
      enum:
      - count
      - bytes
      - percent
      - perSecond
      - seconds
      - cores
      - bytesPerSecond
      type: string
    PasswordRequest:
      type: object
      description: A change of password.
      properties:
        current_password:
          type: string
          minLength: 1
          maxLength: 500
        new_password:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - current_password
      - new_password
      additionalProperties: false
    PatchRequest:
      type: object
      description: 'A merge patch (RFC 7396): omitted values are kept, and null resets
        a value to its default.'
      properties:
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          nullable: true
        plan:
          type: string
          minLength: 1
          maxLength: 40
        version:
          type: string
          minLength: 1
          maxLength: 60
        sizes:
          allOf:
          - $ref: '#/components/schemas/SizesEnum'
          default: keep
          description: 'With another plan: keep the sizes in the service''s custom
            values, or use those of the plan.'
        hook_seconds:
          type: integer
          maximum: 86400
          minimum: 1
          description: How long each hook of the chart may run, for this service from
            now on.
        use_cluster_settings:
          type: boolean
          description: Take the cluster's current mirrors and SELinux setting. Pods
            may restart.
        domain:
          allOf:
          - $ref: '#/components/schemas/DomainRequest'
          nullable: true
          description: Expose the service on a domain; null removes the domain. Changes
            the values that its package declares.
      additionalProperties: false
    Pause:
      type: object
      description: A pause of all policies.
      properties:
        scope:
          type: string
          description: Return `cluster` or `organization`.
          readOnly: true
        since:
          type: string
          format: date-time
        by:
          type: string
          format: email
          nullable: true
      required:
      - scope
      - since
    PauseRequest:
      type: object
      description: The switch that pauses all policies.
      properties:
        paused:
          type: boolean
      required:
      - paused
      additionalProperties: false
    PendingLink:
      type: object
      description: An existing account that the person has to prove before a provider's
        sign-in counts for it.
      properties:
        email:
          type: string
        provider:
          type: string
      required:
      - email
      - provider
    PeriodicWork:
      type: object
      description: The periodic work, such as inventories, alert rules and policies,
        that is due and waits for a worker.
      properties:
        waiting:
          type: integer
        oldest_since:
          type: string
          format: date-time
          nullable: true
          description: When the oldest came due.
      required:
      - oldest_since
      - waiting
    Plan:
      type: object
      description: 'A plan: values that override the chart''s defaults.'
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        recommended:
          type: boolean
        requests:
          allOf:
          - $ref: '#/components/schemas/Requests'
          nullable: true
        values:
          type: object
          additionalProperties: {}
      required:
      - name
      - recommended
      - requests
      - summary
      - title
      - values
    PlanEstimate:
      type: object
      description: The cost of a new service or stack with a plan's own sizes.
      properties:
        monthly:
          type: array
          items:
            $ref: '#/components/schemas/Money'
        summary:
          type: string
        details:
          type: array
          items:
            type: string
          description: The current and the announced rates.
        plan:
          type: string
      required:
      - details
      - monthly
      - plan
      - summary
    PlanEstimates:
      type: object
      description: The plans that have a price.
      properties:
        plans:
          type: array
          items:
            $ref: '#/components/schemas/PlanEstimate'
      required:
      - plans
    PlanMoveRequest:
      type: object
      description: The cluster to move to.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
      required:
      - cluster
      additionalProperties: false
    PlanRequest:
      type: object
      description: A change to preview without applying it.
      properties:
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          nullable: true
        plan:
          type: string
          minLength: 1
          maxLength: 40
        version:
          type: string
          minLength: 1
          maxLength: 60
        sizes:
          allOf:
          - $ref: '#/components/schemas/SizesEnum'
          default: keep
          description: 'With another plan: keep the sizes in the service''s custom
            values, or use those of the plan.'
        hook_seconds:
          type: integer
          maximum: 86400
          minimum: 1
          description: How long each hook of the chart may run, for this service from
            now on.
        use_cluster_settings:
          type: boolean
          description: Take the cluster's current mirrors and SELinux setting. Pods
            may restart.
        domain:
          allOf:
          - $ref: '#/components/schemas/DomainRequest'
          nullable: true
          description: Expose the service on a domain; null removes the domain. Changes
            the values that its package declares.
        merge:
          type: boolean
          default: false
          description: Treat the values as a merge patch, as in PATCH of the service.
        revision:
          type: integer
          minimum: 1
        replicas:
          type: integer
          maximum: 1000
          minimum: 0
        component:
          type: string
          minLength: 1
          maxLength: 40
      additionalProperties: false
    PlanRestoreRequest:
      type: object
      description: By default the newest backup is restored, on the cluster of the
        old service.
      properties:
        cluster:
          type: string
          format: uuid
        namespace:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
        at:
          type: string
          format: date-time
          description: Restore the newest backup up to this time; with a WAL archive,
            exactly this point in time.
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          description: A merge patch over the values that it inherits.
      additionalProperties: false
    PlannedChange:
      type: object
      description: A change at a path of a document; secrets are masked.
      properties:
        path:
          type: string
        before:
          nullable: true
        after:
          nullable: true
      required:
      - after
      - before
      - path
    PlannedStep:
      type: object
      description: One thing that a request does.
      properties:
        cluster:
          type: string
        name:
          type: string
        summary:
          type: string
        details:
          type: array
          items:
            type: string
        changes:
          type: array
          items:
            $ref: '#/components/schemas/FieldChange'
        values:
          type: string
          description: The values afterwards as YAML; secrets are masked.
      required:
      - changes
      - cluster
      - details
      - name
      - summary
      - values
    PlannedTarget:
      type: object
      description: What happens to a service or a stack.
      properties:
        action:
          $ref: '#/components/schemas/SetActionEnum'
        kind:
          type: string
          description: '`service` or `stack`.'
        name:
          type: string
        namespace:
          type: string
        cluster:
          type: string
        file:
          type: string
        changes:
          type: array
          items:
            $ref: '#/components/schemas/PlannedChange'
        notes:
          type: array
          items:
            type: string
          description: What it interrupts, and what does not follow the file.
      required:
      - action
      - changes
      - cluster
      - file
      - kind
      - name
      - namespace
      - notes
    PlaybookEnum:
      enum:
      - deleted_objects
      - changed_fields
      - crash_loop
      - failed_pods
      - lost_node
      - lost_member
      - finalizers
      type: string
    PodSecurityEnum:
      enum:
      - restricted
      - baseline
      type: string
    Policy:
      type: object
      description: A policy of a service.
      properties:
        spec:
          type: object
          additionalProperties: {}
          description: The fields of its kind, as docs/how-to/automate-a-service.md
            lists them.
        summary:
          type: string
          description: Return what it does, in one line.
          readOnly: true
        next_runs:
          type: array
          items:
            type: string
            format: date-time
          readOnly: true
        id:
          type: string
          format: uuid
        service:
          type: string
          format: uuid
        kind:
          type: string
        note:
          type: string
          description: What it last observed, waits for, or failed on.
        failures:
          type: integer
          description: Failures in a row; the third one stops it.
        stopped_at:
          type: string
          format: date-time
          nullable: true
        is_leaving:
          type: boolean
          description: It was removed, and is being taken out of the cluster.
        is_yielding:
          type: boolean
          description: Return whether it leaves a person's choice alone for now; continuing
            it ends that.
          readOnly: true
        last_action:
          allOf:
          - $ref: '#/components/schemas/PolicyAction'
          nullable: true
          readOnly: true
        completed_at:
          type: string
          format: date-time
          nullable: true
          description: Return, for scheduled maintenance, when its procedure last
            succeeded, including manual runs.
          readOnly: true
      required:
      - completed_at
      - failures
      - id
      - is_leaving
      - is_yielding
      - kind
      - last_action
      - next_runs
      - note
      - service
      - spec
      - stopped_at
      - summary
    PolicyAction:
      type: object
      description: What a policy did, and why.
      properties:
        at:
          type: string
          format: date-time
        kind:
          type: string
        reason:
          type: string
        summary:
          type: string
          default: ''
        operation:
          type: string
          format: uuid
          nullable: true
        outcome:
          type: string
          description: 'Return the state of its operation; without one: refused, skipped
            or suggested.'
          readOnly: true
      required:
      - at
      - kind
      - operation
      - outcome
      - reason
    PolicyPreview:
      type: object
      description: What a policy would do.
      properties:
        spec:
          type: object
          additionalProperties: {}
          description: The fields of its kind, as docs/how-to/automate-a-service.md
            lists them.
        summary:
          type: string
          description: Return what it does, in one line.
          readOnly: true
        next_runs:
          type: array
          items:
            type: string
            format: date-time
          readOnly: true
      required:
      - next_runs
      - spec
      - summary
    PortalDatabase:
      type: object
      description: The database of the portal.
      properties:
        size:
          type: integer
          description: Bytes.
        connections:
          type: integer
        max_connections:
          type: integer
        tables:
          type: array
          items:
            $ref: '#/components/schemas/Table'
          description: The largest ones.
      required:
      - connections
      - max_connections
      - size
      - tables
    PortalDay:
      type: object
      description: The size of the portal at one moment.
      properties:
        at:
          type: string
          format: date-time
        organizations:
          type: integer
        clusters:
          type: integer
        services:
          type: integer
        failed_operations:
          type: integer
          description: In the 24 hours before.
      required:
      - at
      - clusters
      - failed_operations
      - organizations
      - services
    PortalFinding:
      type: object
      description: Something that needs an administrator.
      properties:
        about:
          $ref: '#/components/schemas/AboutEnum'
        severity:
          $ref: '#/components/schemas/PortalFindingSeverityEnum'
        title:
          type: string
        detail:
          type: string
        next:
          type: string
          description: What to do.
      required:
      - about
      - detail
      - next
      - severity
      - title
    PortalFindingSeverityEnum:
      enum:
      - critical
      - warning
      type: string
    PortalMail:
      type: object
      description: How the portal sends mail.
      properties:
        server:
          allOf:
          - $ref: '#/components/schemas/MailServer'
          nullable: true
        is_from_environment:
          type: boolean
          description: If true, only ANYWHERE_EMAIL_URL changes the server.
        secrets_version:
          type: string
          description: Changes when the stored password does.
      required:
      - is_from_environment
      - secrets_version
      - server
    PortalOrganization:
      type: object
      description: An organization, without its contents.
      properties:
        has_sign_up_limits:
          type: boolean
          description: Return whether the limits for people who signed up by themselves
            apply.
          readOnly: true
        slug:
          type: string
        name:
          type: string
        created_at:
          type: string
          format: date-time
        member_count:
          type: integer
        owners:
          type: array
          items:
            type: string
          description: Return the addresses of the owners who are not disabled.
          readOnly: true
      required:
      - created_at
      - has_sign_up_limits
      - member_count
      - name
      - owners
      - slug
    PortalOrganizationPage:
      type: object
      description: A page of PortalOrganizationOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/PortalOrganization'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    PortalPerson:
      type: object
      description: A person's account.
      properties:
        has_sign_up_limits:
          type: boolean
          description: Return whether the limits for people who signed up by themselves
            apply.
          readOnly: true
        id:
          type: string
          format: uuid
        email:
          type: string
          format: email
        name:
          type: string
        is_active:
          type: boolean
        is_administrator:
          type: boolean
        is_address_confirmed:
          type: boolean
          description: False if only an organization has verified the address.
        last_signed_in_at:
          type: string
          format: date-time
          nullable: true
        organizations:
          type: array
          items:
            $ref: '#/components/schemas/OwnOrganization'
      required:
      - email
      - has_sign_up_limits
      - id
      - is_active
      - is_address_confirmed
      - is_administrator
      - last_signed_in_at
      - name
      - organizations
    PortalPersonPage:
      type: object
      description: A page of PortalPersonOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/PortalPerson'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    PortalProcess:
      type: object
      description: A process of the portal.
      properties:
        name:
          type: string
        kind:
          type: string
          description: web, events, gate, worker, watcher or beat
        version:
          type: string
          description: Empty when the process runs an older version.
        seen_at:
          type: string
          format: date-time
        is_alive:
          type: boolean
          description: Seen within the last minute.
      required:
      - is_alive
      - kind
      - name
      - seen_at
      - version
    PortalSignOnRequest:
      type: object
      description: A change of the portal's sign-in settings.
      properties:
        provider:
          allOf:
          - $ref: '#/components/schemas/IdentityProviderRequest'
          nullable: true
          description: Null removes it.
        mappings:
          type: array
          items:
            $ref: '#/components/schemas/GroupMappingRequest'
          maxItems: 500
        requires_sso:
          type: boolean
        break_glass:
          type: string
          minLength: 1
          description: The address of the administrator whose password keeps working.
          maxLength: 254
      minProperties: 1
      additionalProperties: false
    PortalStatus:
      type: object
      description: The state of the portal itself.
      properties:
        version:
          type: string
        at:
          type: string
          format: date-time
        findings:
          type: array
          items:
            $ref: '#/components/schemas/PortalFinding'
        processes:
          type: array
          items:
            $ref: '#/components/schemas/PortalProcess'
        queue:
          $ref: '#/components/schemas/Queue'
        periodic:
          $ref: '#/components/schemas/PeriodicWork'
        clusters:
          type: array
          items:
            $ref: '#/components/schemas/Watched'
          description: At most 200, least recently checked first.
        clusters_count:
          type: integer
        database:
          $ref: '#/components/schemas/PortalDatabase'
        notices:
          $ref: '#/components/schemas/Notices'
        disk:
          $ref: '#/components/schemas/Disk'
      required:
      - at
      - clusters
      - clusters_count
      - database
      - disk
      - findings
      - notices
      - periodic
      - processes
      - queue
      - version
    PortalTrends:
      type: object
      description: All organizations together.
      properties:
        days:
          type: array
          items:
            $ref: '#/components/schemas/PortalDay'
          description: Oldest first; the last one is now.
        health:
          $ref: '#/components/schemas/VerdictCounts'
      required:
      - days
      - health
    PracticeRequest:
      type: object
      description: A practice cluster to create.
      properties:
        name:
          type: string
      additionalProperties: false
    PracticeSettings:
      type: object
      description: The current simulation settings of a practice cluster.
      properties:
        fail:
          nullable: true
          oneOf:
          - $ref: '#/components/schemas/FailEnum'
          - $ref: '#/components/schemas/NullEnum'
        ready_seconds:
          type: number
          format: double
      required:
      - fail
      - ready_seconds
    PracticeSettingsRequest:
      type: object
      description: The simulation settings of a practice cluster.
      properties:
        fail:
          nullable: true
          oneOf:
          - $ref: '#/components/schemas/FailEnum'
          - $ref: '#/components/schemas/NullEnum'
        ready_seconds:
          type: number
          format: double
          maximum: 300
          minimum: 0
        simulated_storage:
          type: boolean
          description: Back its services up to a simulated storage of its own, from
            now on.
      additionalProperties: false
    PreflightRequest:
      type: object
      description: 'A preflight request: checks whether a package fits on clusters.'
      properties:
        package:
          type: string
          minLength: 1
          maxLength: 141
          pattern: ^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$
        version:
          type: string
          minLength: 1
          maxLength: 60
        plan:
          type: string
          maxLength: 40
        name:
          type: string
          maxLength: 63
        namespace:
          type: string
          maxLength: 63
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          description: For a stack, the values are keyed by member.
        without:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 20
          maxItems: 12
        clusters:
          type: array
          items:
            type: string
            format: uuid
          maxItems: 50
      required:
      - package
      additionalProperties: false
    Preview:
      type: object
      description: An open pull request, or a closed one whose preview is being removed.
      properties:
        id:
          type: string
          format: uuid
        repository:
          type: string
        number:
          type: integer
        title:
          type: string
        request_url:
          type: string
        commit:
          type: string
        is_fork:
          type: boolean
        is_bot:
          type: boolean
        has_secrets:
          type: boolean
        state:
          allOf:
          - $ref: '#/components/schemas/PreviewStateEnum'
          readOnly: true
        problem:
          type: string
          description: Why it waits.
        report_problem:
          type: string
          description: Why the commit does not show its state.
        environment:
          type: string
          default: ''
        app_url:
          type: string
          description: Return the URL of its app; empty without a domain.
          readOnly: true
        is_held:
          type: boolean
          description: Work waits for credentials; its environment says which.
          readOnly: true
        expires_at:
          type: string
          format: date-time
      required:
      - app_url
      - commit
      - expires_at
      - has_secrets
      - id
      - is_bot
      - is_fork
      - is_held
      - number
      - problem
      - report_problem
      - repository
      - request_url
      - state
      - title
    PreviewOptions:
      type: object
      description: What each preview gets, as in a copy.
      properties:
        cluster:
          type: string
          description: Its id; empty for the source's.
        data:
          type: boolean
        data_of:
          type: array
          items:
            type: string
        empty:
          type: array
          items:
            type: string
        scrub:
          type: object
          additionalProperties:
            type: string
        share:
          type: array
          items:
            type: string
        secrets:
          type: boolean
        accept_credentials:
          type: boolean
        keep_plans:
          type: boolean
      required:
      - accept_credentials
      - cluster
      - data
      - data_of
      - empty
      - keep_plans
      - scrub
      - secrets
      - share
    PreviewReceipt:
      type: object
      description: The preview that an event concerns; null for another event or repository.
      properties:
        preview:
          type: string
          format: uuid
          nullable: true
      required:
      - preview
    PreviewSettingsRequest:
      type: object
      description: All settings of an environment's previews. What is left out gets
        its default, except the token and variables.
      properties:
        cluster:
          type: string
          default: ''
          description: Its id or name; by default the source's.
          maxLength: 63
        data:
          type: boolean
          default: false
          description: Services that have backups start from the latest, except queues.
        data_of:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Services that start from their latest backup in any case, also
            queues.
          maxItems: 100
        empty:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Services that start empty, in spite of `data`.
          maxItems: 100
        scrub:
          type: object
          additionalProperties:
            type: string
            minLength: 1
            maxLength: 10000
          description: By service, a shell command that runs in its pod before others
            start. If it fails, the data is deleted.
        share:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
          description: Services that are not copied. The copies use their originals.
          maxItems: 100
        secrets:
          type: boolean
          default: true
          description: Copy the secrets that people gave, such as API keys.
        variables:
          type: object
          additionalProperties:
            type: string
            nullable: true
            maxLength: 65536
          description: The previews' own variables. By NAME, for the apps that have
            it or else for all; or by SERVICE/NAME. Others stay; null removes one.
        secret_variables:
          type: object
          additionalProperties:
            type: string
            nullable: true
            maxLength: 65536
          description: Their own secrets, given like `variables`.
        accept_credentials:
          type: boolean
          default: false
          description: Run workers and release commands also with the source's credentials.
        keep_plans:
          type: boolean
          default: false
          description: Otherwise services get their smallest plan.
        enabled:
          type: boolean
          description: Turning previews off removes those that exist.
        limit:
          type: integer
          maximum: 50
          minimum: 1
          default: 5
          description: Further pull requests wait.
        hours:
          type: integer
          maximum: 2160
          minimum: 1
          default: 72
          description: How long after its last commit a preview is removed.
        token:
          description: May set commit statuses on the git host. Without one, the app's
            access token is tried.
          oneOf:
          - type: string
            maxLength: 500
            pattern: ^[!-~]*$
          - type: string
            maxLength: 0
        fork_variables:
          type: array
          items:
            type: string
            minLength: 1
            pattern: ^([a-z0-9-]{1,63}/)?[A-Za-z_][A-Za-z0-9_]{0,127}$
          description: The only variables that a fork or a bot gets unless it is trusted,
            as NAME or SERVICE/NAME.
          maxItems: 200
      required:
      - enabled
      additionalProperties: false
    PreviewStateEnum:
      enum:
      - needs_permission
      - waiting
      - deploying
      - ready
      - failed
      - removing
      - removed
      type: string
    PreviewVariable:
      type: object
      description: A variable that previews get in place of their source's.
      properties:
        name:
          type: string
        value:
          type: string
          nullable: true
          description: Null for a secret.
      required:
      - name
      - value
    Previews:
      type: object
      description: The settings of an environment's previews, and its pull requests.
      properties:
        enabled:
          type: boolean
        limit:
          type: integer
        hours:
          type: integer
        options:
          allOf:
          - $ref: '#/components/schemas/PreviewOptions'
          readOnly: true
        variables:
          type: array
          items:
            $ref: '#/components/schemas/PreviewVariable'
          readOnly: true
        fork_variables:
          type: array
          items:
            type: string
        has_token:
          type: boolean
          description: Return whether a token for commit statuses is stored.
          readOnly: true
        webhook_url:
          type: string
          description: Return where the git host sends the events of pull requests.
          readOnly: true
        namespace_manifest:
          type: string
          description: Return what the cluster's administrator applies, once, so that
            the portal may delete namespaces it made.
          readOnly: true
        results:
          type: array
          items:
            $ref: '#/components/schemas/Preview'
          readOnly: true
      required:
      - enabled
      - fork_variables
      - has_token
      - hours
      - limit
      - namespace_manifest
      - options
      - results
      - variables
      - webhook_url
    Price:
      type: object
      description: The price of a plan from a given time on.
      properties:
        id:
          type: string
          format: uuid
        plan:
          type: string
          description: If empty, applies to every plan without its own price.
        currency:
          type: string
        per_hour:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
        per_cpu_hour:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
          description: Per requested core-hour.
        per_memory_hour:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
          description: Per GiB-hour.
        per_storage_month:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
          description: Per GiB-month (730 hours).
        since:
          type: string
          format: date-time
        notice_until:
          type: string
          format: date-time
          nullable: true
          description: If it is a rise for a service installed before `since`, it
            applies from this time.
      required:
      - currency
      - id
      - notice_until
      - per_cpu_hour
      - per_hour
      - per_memory_hour
      - per_storage_month
      - plan
      - since
    PricePage:
      type: object
      description: A page of PriceOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Price'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    Problem:
      type: object
      description: The shape of every error response.
      properties:
        type:
          type: string
        title:
          type: string
        status:
          type: integer
        code:
          type: string
        detail:
          type: string
        fields:
          type: object
          additionalProperties:
            type: array
            items:
              type: string
        operation:
          type: string
          format: uuid
        next:
          type: array
          items:
            type: object
            additionalProperties: {}
      required:
      - code
      - detail
      - status
      - title
      - type
    Procedure:
      type: object
      description: A procedure, such as a backup; `danger` describes its risk, which
        the user is asked to confirm first.
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        danger:
          type: string
      required:
      - danger
      - name
      - summary
      - title
    Procedures:
      type: object
      description: The procedures that can be run on a service.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Procedure'
        switched_off:
          type: array
          items:
            $ref: '#/components/schemas/SwitchedOff'
      required:
      - results
      - switched_off
    Project:
      type: object
      description: A project. The first of its environments is the main one.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        is_sample:
          type: boolean
        environments:
          type: array
          items:
            $ref: '#/components/schemas/Environment'
        app:
          allOf:
          - $ref: '#/components/schemas/ProjectApp'
          nullable: true
      required:
      - app
      - environments
      - id
      - is_sample
      - name
    ProjectApp:
      type: object
      description: The first app of a project's main environment.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        url:
          type: string
          description: Empty without a domain.
        commit:
          type: string
        deployed_at:
          type: string
          format: date-time
          nullable: true
      required:
      - commit
      - deployed_at
      - id
      - name
      - url
    ProjectPage:
      type: object
      description: A page of ProjectOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Project'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ProjectRef:
      type: object
      description: The project of an environment.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    ProjectRequest:
      type: object
      description: A new project, with the name and the place of its first environment.
      properties:
        cluster:
          type: string
          minLength: 1
          description: Its id or name.
          maxLength: 63
        name:
          type: string
          minLength: 1
          maxLength: 63
        namespace:
          type: string
          default: ''
          description: By default PROJECT-NAME; for production, PROJECT.
          maxLength: 63
        environment:
          type: string
          minLength: 1
          default: production
          maxLength: 63
      required:
      - cluster
      - name
      additionalProperties: false
    Prometheus:
      type: object
      description: A Prometheus, identified by its Service in the cluster.
      properties:
        namespace:
          type: string
        service:
          type: string
        port:
          type: integer
      required:
      - namespace
      - port
      - service
    PrometheusRequest:
      type: object
      description: A Prometheus, identified by its Service in the cluster.
      properties:
        namespace:
          type: string
          minLength: 1
          pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
        service:
          type: string
          minLength: 1
          pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
        port:
          type: integer
          maximum: 65535
          minimum: 1
      required:
      - namespace
      - port
      - service
      additionalProperties: false
    Promises:
      type: object
      description: What a version was tested to do on one of its plans.
      properties:
        plan:
          type: string
        plan_title:
          type: string
        promises:
          type: array
          items:
            type: string
          readOnly: true
        caveats:
          type: array
          items:
            type: string
          readOnly: true
      required:
      - caveats
      - plan
      - plan_title
      - promises
    PromoteEnvironmentRequest:
      type: object
      description: The environment that gets the images.
      properties:
        to:
          type: string
          default: ''
          description: Its name; by default the project's main environment.
          maxLength: 63
        dry_run:
          type: boolean
          default: false
      additionalProperties: false
    PromoteModelRequest:
      type: object
      description: A version.
      properties:
        version:
          type: integer
          maximum: 2147483647
          minimum: 1
          description: Its number in the registry.
      required:
      - version
      additionalProperties: false
    PromoteStandbyRequest:
      type: object
      description: How a standby is promoted.
      properties:
        source_is_off:
          type: boolean
          default: false
          description: Confirms that the source accepts no writes. Writes that the
            standby has not received are lost.
      additionalProperties: false
    Protection:
      type: object
      description: How a service is protected. Null stands for what its package does
        not offer or declare.
      properties:
        backups:
          allOf:
          - $ref: '#/components/schemas/Backups'
          nullable: true
        volume_backups:
          $ref: '#/components/schemas/VolumeBackupStatus'
        failover:
          allOf:
          - $ref: '#/components/schemas/Failover'
          nullable: true
        has_volumes:
          type: boolean
        alert_channels:
          type: integer
          description: How many channels receive its critical alerts.
      required:
      - alert_channels
      - backups
      - failover
      - has_volumes
      - volume_backups
    ProtocolEnum:
      enum:
      - http
      - https
      - tcp
      - postgresql
      - mysql
      - mongodb
      - redis
      - rabbitmq
      - kafka
      - cassandra
      - nats
      - memcached
      - zookeeper
      - etcd
      type: string
    ProvidedVariable:
      type: object
      description: A variable that is built in or comes from a binding. Its value
        is not shown.
      properties:
        name:
          type: string
        secret:
          type: string
          description: The binding's Secret; empty for a built-in variable.
        service:
          allOf:
          - $ref: '#/components/schemas/BoundService'
          nullable: true
      required:
      - name
      - secret
      - service
    ProvidedVariables:
      type: object
      description: The variables that an app or a job gets besides its own.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ProvidedVariable'
      required:
      - results
    Provider:
      type: object
      description: A provider of one of the person's organizations.
      properties:
        id:
          type: string
          format: uuid
        slug:
          type: string
        name:
          type: string
        organization:
          type: string
        is_sample:
          type: boolean
          description: It was created with the sample project, and is removed with
            it.
      required:
      - id
      - is_sample
      - name
      - organization
      - slug
    ProviderAction:
      type: object
      description: What a provider has requested, and how it went. Only the customer
        can open `operation`.
      properties:
        id:
          type: string
          format: uuid
        at:
          type: string
          format: date-time
        by:
          type: string
          default: ''
        action:
          $ref: '#/components/schemas/ProviderActionEnum'
        summary:
          type: string
        reason:
          type: string
        operation:
          type: string
          format: uuid
        state:
          $ref: '#/components/schemas/OperationStateEnum'
        cause:
          type: string
          description: Return why it failed, as a predefined text.
          readOnly: true
      required:
      - action
      - at
      - cause
      - id
      - operation
      - reason
      - state
      - summary
    ProviderActionEnum:
      enum:
      - restart
      - retry
      - rollback
      - update
      - back_up
      - test_restore
      - rebuild
      - procedure
      - scale
      - expand_volume
      - change_plan
      type: string
    ProviderActionRequest:
      type: object
      description: An action of the provider, with the fields that belong to it.
      properties:
        reason:
          type: string
          minLength: 1
          maxLength: 500
        action:
          $ref: '#/components/schemas/ProviderActionEnum'
        version:
          type: string
          minLength: 1
          description: For `update`; by default the newest.
          maxLength: 60
        procedure:
          type: string
          minLength: 1
          description: For `procedure`.
          maxLength: 60
        pod:
          type: string
          minLength: 1
          description: For `rebuild`; by default all lost members.
          maxLength: 253
        replicas:
          type: integer
          maximum: 1000
          minimum: 1
          description: For `scale`.
        component:
          type: string
          minLength: 1
          description: For `scale`; by default the first.
          maxLength: 60
        gib:
          type: integer
          maximum: 1000000
          minimum: 1
          description: For `expand_volume`.
        volume:
          type: string
          minLength: 1
          description: For `expand_volume`; by default the first.
          maxLength: 60
        plan:
          type: string
          minLength: 1
          description: For `change_plan`.
          maxLength: 40
      required:
      - action
      - reason
      additionalProperties: false
    ProviderInstall:
      type: object
      description: A service of one of the provider's packages, without its name,
        location and values.
      properties:
        organization:
          type: string
        organization_name:
          type: string
        package:
          type: string
        version:
          type: string
        version_state:
          $ref: '#/components/schemas/VersionStateEnum'
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        cause:
          type: string
          description: Return why the service is not healthy, as a predefined text.
          readOnly: true
        since:
          type: string
          format: date-time
          nullable: true
        cloud:
          type: string
          nullable: true
          description: The kind of cluster, such as EKS; null when not known.
        is_simulated:
          type: boolean
          description: It is on a practice cluster.
        installed_at:
          type: string
          format: date-time
      required:
      - cause
      - cloud
      - installed_at
      - is_simulated
      - organization
      - organization_name
      - package
      - since
      - verdict
      - version
      - version_state
    ProviderInstallPage:
      type: object
      description: A page of ProviderInstallOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ProviderInstall'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ProviderMonthUsage:
      type: object
      description: The usage of a provider's packages in a month.
      properties:
        month:
          type: string
        months:
          type: array
          items:
            type: string
          description: Months with usage, newest first.
        lines:
          type: array
          items:
            $ref: '#/components/schemas/CustomerUsage'
        total:
          $ref: '#/components/schemas/UsedAmounts'
        cut:
          type: boolean
          description: The lines are truncated; the export has all of them.
      required:
      - cut
      - lines
      - month
      - months
      - total
    ProviderName:
      type: object
      description: Who publishes a package.
      properties:
        slug:
          type: string
        name:
          type: string
      required:
      - name
      - slug
    ProviderPackage:
      type: object
      description: A package as its provider sees it.
      properties:
        package:
          $ref: '#/components/schemas/PackageTitle'
        listing:
          $ref: '#/components/schemas/ListingEnum'
        message:
          type: string
          description: Why an administrator of the portal does not list it for everybody.
        installs:
          type: integer
        versions:
          type: array
          items:
            $ref: '#/components/schemas/VersionInstalls'
        failed_operations:
          type: array
          items:
            $ref: '#/components/schemas/FailureCause'
      required:
      - failed_operations
      - installs
      - listing
      - message
      - package
      - versions
    ProviderPackagePage:
      type: object
      description: A page of ProviderPackageOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ProviderPackage'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ProviderPage:
      type: object
      description: A page of ProviderOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Provider'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ProviderRequest:
      type: object
      description: A new provider.
      properties:
        organization:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[-a-zA-Z0-9_]+$
        slug:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
        name:
          type: string
          minLength: 1
          maxLength: 80
      required:
      - name
      - organization
      - slug
      additionalProperties: false
    ProviderTrends:
      type: object
      description: All packages of a provider together.
      properties:
        weeks:
          type: array
          items:
            $ref: '#/components/schemas/ProviderWeek'
          description: Oldest first; the last one ends now.
        open_support_requests:
          type: integer
        unanswered_support_requests:
          type: integer
          description: Open ones in which the customer wrote last.
      required:
      - open_support_requests
      - unanswered_support_requests
      - weeks
    ProviderWeek:
      type: object
      description: The seven days before a moment.
      properties:
        at:
          type: string
          format: date-time
        hours:
          type: number
          format: double
          description: How long its packages were installed, without practice clusters.
        support_requests:
          type: integer
          description: New ones.
      required:
      - at
      - hours
      - support_requests
    PublicAccess:
      type: object
      description: Whether and how a service is reached from outside its cluster.
      properties:
        is_offered:
          type: boolean
        refusal:
          type: string
          description: Why it cannot be made public; empty when it can.
        is_public:
          type: boolean
        is_clear_text:
          type: boolean
          description: It is public, and accepts clients without TLS.
        allowed:
          type: array
          items:
            type: string
          description: If empty and the service is public, all addresses are allowed.
        uri:
          type: string
          description: Without the password; empty until it can be verified.
        requires_tls_inside:
          type: boolean
          description: Once it is public, all its clients need TLS.
      required:
      - allowed
      - is_clear_text
      - is_offered
      - is_public
      - refusal
      - requires_tls_inside
      - uri
    PublicPackage:
      type: object
      description: What anybody may know about a public package.
      properties:
        reference:
          type: string
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        category:
          type: string
        provider:
          type: string
        provider_name:
          type: string
        icon_url:
          type: string
          description: Return the URL of the icon.
          readOnly: true
        offers_management:
          type: boolean
          description: Return whether its provider offers to manage it.
          readOnly: true
        plans:
          type: array
          items:
            $ref: '#/components/schemas/PublicPlan'
          readOnly: true
          description: Empty unless the request names the package.
      required:
      - category
      - icon_url
      - name
      - offers_management
      - plans
      - provider
      - provider_name
      - reference
      - summary
      - title
    PublicPackagePage:
      type: object
      description: A page of PublicPackageOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/PublicPackage'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    PublicPlan:
      type: object
      description: A plan, without its values.
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        price:
          type: string
          nullable: true
          description: What a month costs, as a sentence; null without a price.
      required:
      - name
      - price
      - summary
      - title
    PublishFileRequest:
      type: object
      description: A chart's archive as a file.
      properties:
        hold:
          type: boolean
          default: false
          description: 'Check it without listing it: only the provider''s organization
            sees it.'
        channel:
          description: A release channel to point at this version.
          oneOf:
          - type: string
            maxLength: 40
            pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
          - type: string
            maxLength: 0
        release_notes:
          type: string
          description: 'Markdown. Default: the chart''s release notes.'
          maxLength: 20000
        archive:
          type: string
          format: binary
      required:
      - archive
      additionalProperties: false
    PublishRequest:
      type: object
      description: 'A chart''s archive (.tgz): base64 in JSON, or as the file `archive`
        of a form.'
      properties:
        hold:
          type: boolean
          default: false
          description: 'Check it without listing it: only the provider''s organization
            sees it.'
        channel:
          description: A release channel to point at this version.
          oneOf:
          - type: string
            maxLength: 40
            pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
          - type: string
            maxLength: 0
        release_notes:
          type: string
          description: 'Markdown. Default: the chart''s release notes.'
          maxLength: 20000
        archive:
          type: string
          format: byte
          minLength: 1
          description: The .tgz, base64
        corrections:
          allOf:
          - $ref: '#/components/schemas/CorrectionsRequest'
          description: Stored with the chart; apply to this and later versions.
      required:
      - archive
      additionalProperties: false
    PublishToken:
      type: object
      description: A token that publishes for one provider, for 15 minutes.
      properties:
        token:
          type: string
          description: Return the token, which is shown once.
          readOnly: true
        expires_at:
          type: string
          format: date-time
      required:
      - expires_at
      - token
    Published:
      type: object
      description: A published version of one of the provider's packages.
      properties:
        version:
          type: string
        app_version:
          type: string
        published_at:
          type: string
          format: date-time
        digest:
          type: string
        state:
          $ref: '#/components/schemas/VersionStateEnum'
        reason:
          type: string
          description: Why it was deprecated or withdrawn.
        successor:
          type: string
          description: The version or package to use in its place.
        security_notice:
          type: string
          description: What it fixes, if it is a security update.
        affected_since:
          type: string
          description: The oldest version with that flaw; empty for all older ones.
        channels:
          type: array
          items:
            type: string
          readOnly: true
        package:
          type: string
        provider:
          type: string
      required:
      - affected_since
      - app_version
      - channels
      - digest
      - package
      - provider
      - published_at
      - reason
      - security_notice
      - state
      - successor
      - version
    PublishedPage:
      type: object
      description: A page of PublishedOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Published'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    PullLogin:
      type: object
      description: A login with which images are read, without its password.
      properties:
        host:
          type: string
        username:
          type: string
      required:
      - host
      - username
    PullLoginRequest:
      type: object
      description: A login with which images are read.
      properties:
        username:
          type: string
          minLength: 1
          maxLength: 200
        password:
          type: string
          minLength: 1
          maxLength: 8000
      required:
      - password
      - username
      additionalProperties: false
    PurposeEnum:
      enum:
      - sign_in
      - link
      - test
      type: string
    PushReceipt:
      type: object
      description: What a push has started; null if it concerns another branch, is
        known already, or has to wait.
      properties:
        operation:
          type: string
          format: uuid
          nullable: true
      required:
      - operation
    PushSecret:
      type: object
      description: The secret of a webhook.
      properties:
        secret:
          type: string
      required:
      - secret
    PushSecretRequest:
      type: object
      description: Whether to replace the secret.
      properties:
        renew:
          type: boolean
          default: false
      additionalProperties: false
    Queue:
      type: object
      description: The queue of operations for the workers.
      properties:
        waiting:
          type: integer
        running:
          type: integer
        oldest_since:
          type: string
          format: date-time
          nullable: true
          description: When the oldest operation that only needs a worker began to
            wait.
        kinds:
          type: array
          items:
            $ref: '#/components/schemas/QueuedKind'
      required:
      - kinds
      - oldest_since
      - running
      - waiting
    QueuedKind:
      type: object
      description: The operations of one kind that wait or run.
      properties:
        kind:
          type: string
        waiting:
          type: integer
        running:
          type: integer
      required:
      - kind
      - running
      - waiting
    QuietHours:
      type: object
      description: Hours when only critical messages are sent; `person` is the member
        whose time zone they follow.
      properties:
        from:
          type: string
        to:
          type: string
        time_zone:
          type: string
        person:
          type: string
      required:
      - from
      - to
    QuietHoursRequest:
      type: object
      description: 'Hours when only critical messages are sent: in the time zone of
        `person`, else `time_zone`, else your own.'
      properties:
        from:
          type: string
          minLength: 1
        to:
          type: string
          minLength: 1
        time_zone:
          type: string
          minLength: 1
          maxLength: 60
        person:
          type: string
          format: email
          minLength: 1
          description: A member; the quiet hours use the time zone of their account.
      required:
      - from
      - to
      additionalProperties: false
    QuotaUse:
      type: object
      description: Cores, bytes or pieces.
      properties:
        limit:
          type: number
          format: double
        used:
          type: number
          format: double
      required:
      - limit
      - used
    Reachability:
      type: object
      description: Whether the cluster answers, and since when.
      properties:
        reachable:
          type: boolean
          nullable: true
        since:
          type: string
          format: date-time
          nullable: true
        checked_at:
          type: string
          format: date-time
          nullable: true
        code:
          type: string
        reason:
          type: string
      required:
      - checked_at
      - code
      - reachable
      - reason
      - since
    Reason:
      type: object
      description: Why an operation ended without doing what was asked, in short.
      properties:
        code:
          type: string
        title:
          type: string
      required:
      - code
      - title
    ReceivedAlertRequest:
      type: object
      description: One alert in the message of an Alertmanager.
      properties:
        status:
          $ref: '#/components/schemas/ReceivedAlertStatusEnum'
        fingerprint:
          type: string
          minLength: 1
          maxLength: 64
        labels:
          type: object
          additionalProperties:
            type: string
        annotations:
          type: object
          additionalProperties:
            type: string
        startsAt:
          type: string
          format: date-time
        generatorURL:
          type: string
          default: ''
      required:
      - fingerprint
      - startsAt
      - status
    ReceivedAlertStatusEnum:
      enum:
      - firing
      - resolved
      type: string
    ReceivedAlertsRequest:
      type: object
      description: The payload of an Alertmanager webhook, version 4. Other fields
        are ignored.
      properties:
        alerts:
          type: array
          items:
            $ref: '#/components/schemas/ReceivedAlertRequest'
      required:
      - alerts
    ReceivedShare:
      type: object
      description: A package that another organization shares with this one.
      properties:
        id:
          type: string
          format: uuid
        package:
          type: string
          description: As provider/name.
        summary:
          type: string
        provider:
          $ref: '#/components/schemas/ProviderName'
        verified:
          type: boolean
        shared_by:
          type: string
          description: An organization.
        since:
          type: string
          format: date-time
        state:
          $ref: '#/components/schemas/PackageShareStateEnum'
      required:
      - id
      - package
      - provider
      - shared_by
      - since
      - state
      - summary
      - verified
    ReceivedSharePage:
      type: object
      description: A page of ReceivedShareOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ReceivedShare'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    Record:
      type: object
      description: A DNS record.
      properties:
        type:
          $ref: '#/components/schemas/RecordTypeEnum'
        name:
          type: string
        value:
          type: string
      required:
      - name
      - type
      - value
    RecordTypeEnum:
      enum:
      - A
      - AAAA
      - CNAME
      type: string
    RecoverBackupsRequest:
      type: object
      description: The storage of the lost portal, and its recovery key.
      properties:
        service:
          type: string
          format: uuid
        endpoint:
          type: string
          minLength: 1
          maxLength: 300
          pattern: ^https?://[A-Za-z0-9.:\[\]-]+/?$
        bucket:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[a-z0-9][a-z0-9.-]+$
        region:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[A-Za-z0-9-]+$
        access_key_id:
          type: string
          minLength: 1
          maxLength: 256
          pattern: ^[!-~]+$
        secret_access_key:
          type: string
          minLength: 1
          maxLength: 256
          pattern: ^[!-~]+$
        role:
          type: string
          minLength: 1
          description: 'In place of the keys: the ARN of an AWS role that pods assume
            with a token of their cluster.'
          maxLength: 600
          pattern: ^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$
        is_moved:
          type: boolean
          default: false
          description: The existing backups were copied to this bucket.
        cluster:
          type: string
          format: uuid
          description: By default that of the object store service, else the oldest
            one that answers.
        recovery_key:
          type: string
          minLength: 1
          pattern: ^[0-9a-f]{64}$
      required:
      - recovery_key
      additionalProperties: false
    RecoveryKey:
      type: object
      description: The key that opens the backups without the portal.
      properties:
        recovery_key:
          type: string
      required:
      - recovery_key
    RefreshRequest:
      type: object
      description: Options for refreshing a repository.
      properties:
        accept_removals:
          type: boolean
          default: false
          description: Accept the list even if more than half of the packages are
            gone.
      additionalProperties: false
    RefusedVersion:
      type: object
      description: A version that the repository lists and the portal does not offer.
      properties:
        package:
          type: string
        version:
          type: string
        detail:
          type: string
      required:
      - detail
      - package
      - version
    RegisterRequest:
      type: object
      description: A cluster to connect.
      properties:
        kubeconfig:
          type: string
          writeOnly: true
          minLength: 1
        context:
          type: string
          nullable: true
          maxLength: 500
        namespace:
          type: string
        allow_insecure_tls:
          type: boolean
        name:
          type: string
          minLength: 1
      required:
      - kubeconfig
      - name
      additionalProperties: false
    Registration:
      type: object
      description: Another connection of the same cluster.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    RegistryService:
      type: object
      description: A service that takes the images of its cluster while no registry
        is set.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        cluster:
          type: string
      required:
      - cluster
      - id
      - name
    RejectModelRequest:
      type: object
      description: A version, and a comment for the audit trail.
      properties:
        version:
          type: integer
          maximum: 2147483647
          minimum: 1
          description: Its number in the registry.
        comment:
          type: string
          maxLength: 300
      required:
      - version
      additionalProperties: false
    ReleaseChannel:
      type: object
      description: A name that points to a version.
      properties:
        name:
          type: string
        version:
          type: string
        moved_at:
          type: string
          format: date-time
      required:
      - moved_at
      - name
      - version
    ReleaseChannelPage:
      type: object
      description: A page of ReleaseChannelOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ReleaseChannel'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ReleaseFormerPrimaryRequest:
      type: object
      description: The confirmation that both services may accept writes.
      properties:
        confirm:
          type: string
          minLength: 1
          description: The name of the service.
          maxLength: 53
      required:
      - confirm
      additionalProperties: false
    ReleaseNotes:
      type: object
      description: What changed in a version.
      properties:
        version:
          type: string
        published_at:
          type: string
          format: date-time
        notes:
          type: string
          description: Markdown; empty when nobody wrote any.
        notes_html:
          type: string
          description: Return the notes as sanitized HTML.
          readOnly: true
      required:
      - notes
      - notes_html
      - published_at
      - version
    ReleaseNotesList:
      type: object
      description: The notes of all versions that an upgrade goes through, newest
        first.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ReleaseNotes'
      required:
      - results
    Removal:
      type: object
      description: |-
        What an uninstall would do: `data` is retained unless deletion is requested; `deleted` and `kept` always apply.

        `is_current` is false where the cluster could not be read and the last known state is returned.
      properties:
        deleted:
          type: array
          items:
            $ref: '#/components/schemas/RemovalItem'
        data:
          type: array
          items:
            $ref: '#/components/schemas/RemovalItem'
        kept:
          type: array
          items:
            $ref: '#/components/schemas/RemovalItem'
        notes:
          type: array
          items:
            type: string
        is_current:
          type: boolean
      required:
      - data
      - deleted
      - is_current
      - kept
      - notes
    RemovalItem:
      type: object
      description: An object that an uninstall deletes or leaves.
      properties:
        kind:
          type: string
        name:
          type: string
        size:
          type: string
          nullable: true
        made_at:
          type: string
          format: date-time
          nullable: true
        note:
          type: string
      required:
      - kind
      - made_at
      - name
      - note
      - size
    RemoveEnvironmentRequest:
      type: object
      description: The confirmation that the data of all services is deleted.
      properties:
        confirm:
          type: string
          minLength: 1
          description: The name of the environment.
          maxLength: 63
      required:
      - confirm
      additionalProperties: false
    RenameRequest:
      type: object
      description: A cluster's new name or settings; an empty text removes a setting.
      properties:
        name:
          type: string
          minLength: 1
        log_link:
          type: string
          maxLength: 2000
        app_domain:
          oneOf:
          - type: string
            maxLength: 180
            pattern: ^(\*\.)?[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)+$
          - type: string
            maxLength: 0
        app_issuer:
          oneOf:
          - type: string
            maxLength: 253
            pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$
          - type: string
            maxLength: 0
        dns_domain:
          oneOf:
          - type: string
            maxLength: 180
            pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$
          - type: string
            maxLength: 0
        image_mirror:
          oneOf:
          - type: string
            maxLength: 253
            pattern: ^[a-z0-9][a-z0-9.-]*(:[0-9]{1,5})?(/[a-z0-9][a-z0-9._-]*)*/?$
          - type: string
            maxLength: 0
        pypi_mirror:
          oneOf:
          - type: string
            maxLength: 300
            pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$
          - type: string
            maxLength: 0
        maven_mirror:
          oneOf:
          - type: string
            maxLength: 300
            pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$
          - type: string
            maxLength: 0
      minProperties: 1
      additionalProperties: false
    RepairRequest:
      type: object
      description: The playbook to run. For a symptom with a node, `confirm` is the
        name of that node, which must be off.
      properties:
        playbook:
          $ref: '#/components/schemas/PlaybookEnum'
        confirm:
          type: string
          default: ''
          maxLength: 253
        pod:
          type: string
          default: ''
          description: Repair only this pod.
          maxLength: 253
      required:
      - playbook
      additionalProperties: false
    ReplacedValue:
      type: object
      description: A value of the old service that the new one does not get, or gets
        changed.
      properties:
        path:
          type: string
        reason:
          type: string
      required:
      - path
      - reason
    Replicas:
      type: object
      description: The desired replicas by component, and the generation of the desired
        state.
      properties:
        generation:
          type: integer
          description: Send it as If-Match with the next change.
        replicas:
          type: object
          additionalProperties:
            type: integer
      required:
      - generation
      - replicas
    Report:
      type: object
      description: A report with its first 500 rows.
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        can_cancel:
          type: boolean
        columns:
          type: array
          items:
            $ref: '#/components/schemas/ReportColumn'
        rows:
          type: array
          items:
            $ref: '#/components/schemas/ReportRow'
        hides_statements:
          type: boolean
          description: They are only for those who may reveal credentials.
      required:
      - can_cancel
      - columns
      - hides_statements
      - name
      - rows
      - summary
      - title
    ReportColumn:
      type: object
      description: A column of a report.
      properties:
        title:
          type: string
        kind:
          type: string
          description: text, number, bytes, seconds or statement.
      required:
      - kind
      - title
    ReportLine:
      type: object
      description: A report that a service offers.
      properties:
        name:
          type: string
        title:
          type: string
        summary:
          type: string
        can_cancel:
          type: boolean
        columns:
          type: array
          items:
            $ref: '#/components/schemas/ReportColumn'
      required:
      - can_cancel
      - columns
      - name
      - summary
      - title
    ReportRow:
      type: object
      description: A row of a report.
      properties:
        id:
          type: string
          description: For cancelling it.
        cells:
          type: array
          items:
            type: string
      required:
      - cells
      - id
    Reports:
      type: object
      description: The reports of a service.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ReportLine'
      required:
      - results
    Repository:
      type: object
      description: A repository of charts, and how its last refresh went.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        organization:
          type: string
        provider:
          type: string
        kind:
          $ref: '#/components/schemas/RepositoryKindEnum'
        url:
          type: string
        mirror:
          type: string
        charts:
          type: array
          items:
            type: string
        everybody:
          type: boolean
        signed_in:
          type: boolean
          description: Return whether the repository is accessed with a password or
            a signed query.
          readOnly: true
        own_ca:
          type: boolean
          description: Return whether the repository has a custom certificate authority.
          readOnly: true
        secrets_version:
          type: string
          description: 'Return a fingerprint of the hidden fields: user, password,
            certificate authority and key.'
          readOnly: true
        plain_http:
          type: boolean
        auth_host:
          type: string
        checks:
          readOnly: true
          oneOf:
          - $ref: '#/components/schemas/ChecksEnum'
          - $ref: '#/components/schemas/BlankEnum'
        state:
          allOf:
          - $ref: '#/components/schemas/RepositoryStateEnum'
          readOnly: true
        checked_at:
          type: string
          format: date-time
          nullable: true
        refreshed_at:
          type: string
          format: date-time
          nullable: true
        next_at:
          type: string
          format: date-time
        error:
          allOf:
          - $ref: '#/components/schemas/RepositoryError'
          nullable: true
        report:
          $ref: '#/components/schemas/RepositoryReport'
      required:
      - auth_host
      - charts
      - checked_at
      - checks
      - error
      - everybody
      - id
      - kind
      - mirror
      - name
      - next_at
      - organization
      - own_ca
      - plain_http
      - provider
      - refreshed_at
      - report
      - secrets_version
      - signed_in
      - state
      - url
    RepositoryChangeRequest:
      type: object
      description: Changes to a repository; omitted fields are unchanged.
      properties:
        mirror:
          type: string
          description: Used instead of the address.
          maxLength: 4000
        charts:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 200
            pattern: ^[a-z0-9][a-z0-9._/-]*$
          description: Chart names, for a registry that does not list its charts.
          maxItems: 500
        user:
          type: string
          maxLength: 200
        password:
          type: string
          description: A password or token; never shown again.
          maxLength: 8000
        ca:
          type: string
          description: Additional trusted CA certificates, in PEM.
          maxLength: 100000
        plain_http:
          type: boolean
          description: For a registry without TLS.
        auth_host:
          type: string
          description: The registry's authentication host, which also gets user and
            password.
          maxLength: 255
        verification_key:
          type: string
          description: A PGP or cosign public key. If set, only charts signed with
            this key are installed.
          maxLength: 100000
        everybody:
          type: boolean
          description: Everybody on this portal finds its packages; administrators
            set this.
        url:
          type: string
          minLength: 1
          maxLength: 4000
      minProperties: 1
      additionalProperties: false
    RepositoryError:
      type: object
      description: Why the last refresh failed.
      properties:
        code:
          type: string
        title:
          type: string
        detail:
          type: string
      required:
      - code
      - detail
      - title
    RepositoryKindEnum:
      enum:
      - http
      - oci
      type: string
    RepositoryPage:
      type: object
      description: A page of RepositoryOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Repository'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    RepositoryReport:
      type: object
      description: The result of the last successful refresh.
      properties:
        packages:
          type: integer
          readOnly: true
          default: 0
        versions:
          type: integer
          readOnly: true
          default: 0
        added:
          type: integer
          readOnly: true
          default: 0
          description: Versions that were new.
        changed:
          type: integer
          readOnly: true
          default: 0
          description: Versions whose archive has changed.
        gone:
          type: integer
          readOnly: true
          default: 0
          description: Versions that the repository does not have any more.
        libraries:
          type: integer
          readOnly: true
          default: 0
          description: Library charts, which are not shown.
        refused:
          type: integer
          readOnly: true
          default: 0
        refusals:
          type: array
          items:
            $ref: '#/components/schemas/RefusedVersion'
          readOnly: true
          default: []
        kept:
          type: string
          readOnly: true
          default: ''
          description: Why the previous list was kept.
      required:
      - added
      - changed
      - gone
      - kept
      - libraries
      - packages
      - refusals
      - refused
      - versions
    RepositoryRequest:
      type: object
      description: A repository to be added.
      properties:
        mirror:
          type: string
          description: Used instead of the address.
          maxLength: 4000
        charts:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 200
            pattern: ^[a-z0-9][a-z0-9._/-]*$
          description: Chart names, for a registry that does not list its charts.
          maxItems: 500
        user:
          type: string
          maxLength: 200
        password:
          type: string
          description: A password or token; never shown again.
          maxLength: 8000
        ca:
          type: string
          description: Additional trusted CA certificates, in PEM.
          maxLength: 100000
        plain_http:
          type: boolean
          description: For a registry without TLS.
        auth_host:
          type: string
          description: The registry's authentication host, which also gets user and
            password.
          maxLength: 255
        verification_key:
          type: string
          description: A PGP or cosign public key. If set, only charts signed with
            this key are installed.
          maxLength: 100000
        everybody:
          type: boolean
          description: Everybody on this portal finds its packages; administrators
            set this.
        name:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[a-z0-9]([a-z0-9-]*[a-z0-9])?$
        url:
          type: string
          minLength: 1
          description: https://example.org/charts or oci://example.org/charts. A query
            is kept secret, like a password.
          maxLength: 4000
      required:
      - name
      - url
      additionalProperties: false
    RepositoryStateEnum:
      enum:
      - new
      - ok
      - kept
      - failing
      type: string
    RequestAdvice:
      type: object
      description: 'The advice for one resource of the containers that a value sizes:
        CPU in cores, memory in bytes.'
      properties:
        path:
          type: string
          description: The value.
        containers:
          type: array
          items:
            type: string
        resource:
          $ref: '#/components/schemas/ResourceEnum'
        requested:
          type: number
          format: double
          nullable: true
        used:
          type: number
          format: double
          nullable: true
          description: The 90th percentile of CPU, or the peak of memory.
        hours:
          type: integer
          description: How much history there is.
        advised:
          type: number
          format: double
          nullable: true
          description: Null when the request should stay.
        reason:
          type: string
      required:
      - advised
      - containers
      - hours
      - path
      - reason
      - requested
      - resource
      - used
    Requests:
      type: object
      description: The resources that a plan requests.
      properties:
        cpu:
          type: number
          format: double
        memory:
          type: integer
        storage:
          type: integer
        pods:
          type: integer
      required:
      - cpu
      - memory
      - pods
      - storage
    ResetLink:
      type: object
      description: A one-time link with which a person chooses a new password.
      properties:
        link:
          type: string
          format: uri
        expires_at:
          type: string
          format: date-time
      required:
      - expires_at
      - link
    ResetMail:
      type: object
      description: The same for every address, with or without an account.
      properties:
        can_mail:
          type: boolean
          description: If false, ask an administrator of the portal for a link.
      required:
      - can_mail
    ResetMailRequest:
      type: object
      description: The address of an account.
      properties:
        email:
          type: string
          minLength: 1
          maxLength: 254
      required:
      - email
      additionalProperties: false
    ResetOffsetsRequest:
      type: object
      description: 'Where a consumer group goes on: in one partition, or by default
        in all.'
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 249
          pattern: ^(?!__)[A-Za-z0-9._-]+$
        group:
          type: string
          minLength: 1
          maxLength: 249
        to:
          type: string
          minLength: 1
          description: Write earliest, latest, an offset, or a time such as 2027-01-31T12:00:00Z.
          maxLength: 40
        partition:
          type: integer
          maximum: 1000000
          minimum: 0
          nullable: true
      required:
      - group
      - name
      - to
      additionalProperties: false
    ResetPasswordRequest:
      type: object
      description: A reset link and the new password.
      properties:
        secret:
          type: string
          minLength: 1
          description: The part of the link after `#`.
          maxLength: 200
        new_password:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - new_password
      - secret
      additionalProperties: false
    ResourceEnum:
      enum:
      - cpu
      - memory
      type: string
    Restore:
      type: object
      description: 'How to restore: install the same package, version and plan in
        the same namespace, with these values.'
      properties:
        values:
          type: object
          additionalProperties: {}
        time:
          type: string
          description: The path of the value for a point in time, if any.
      required:
      - time
      - values
    RestoreBackupRequest:
      type: object
      description: The new service. By default it is beside the old one, and has the
        newest backup.
      properties:
        cluster:
          type: string
          format: uuid
        namespace:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
        at:
          type: string
          format: date-time
          description: Restore the newest backup up to this time; with a WAL archive,
            exactly this point in time.
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
          description: A merge patch over the values that it inherits.
        name:
          type: string
          minLength: 1
          maxLength: 53
          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
      required:
      - name
      additionalProperties: false
    RestorePlan:
      type: object
      description: How the new service would differ from the old one.
      properties:
        replaced:
          type: array
          items:
            $ref: '#/components/schemas/ReplacedValue'
        notes:
          type: array
          items:
            type: string
          description: What its data lacks, and what both share.
      required:
      - notes
      - replaced
    RestoreTopicRequest:
      type: object
      description: A topic of a backup, and a name that no topic has now.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 249
          pattern: ^(?!__)[A-Za-z0-9._-]+$
        new_name:
          type: string
          minLength: 1
          maxLength: 249
          pattern: ^(?!__)[A-Za-z0-9._-]+$
        at:
          type: string
          format: date-time
          nullable: true
          description: The newest backup up to this time.
      required:
      - name
      - new_name
      additionalProperties: false
    RestoreWindow:
      type: object
      description: A time range in which point-in-time recovery is possible. The last
        one ends at its latest check.
      properties:
        start:
          type: string
          format: date-time
        end:
          type: string
          format: date-time
      required:
      - end
      - start
    Retraining:
      type: object
      description: A run that drift has started.
      properties:
        job_id:
          type: string
          format: uuid
        job:
          type: string
        run:
          type: integer
        at:
          type: string
          format: date-time
        reason:
          type: string
      required:
      - at
      - job
      - job_id
      - reason
      - run
    RetryRequest:
      type: object
      description: 'Options of a retry beyond applying the same state again: the actions
        that an error''s `next` offers.'
      properties:
        ways:
          type: array
          items:
            $ref: '#/components/schemas/WaysEnum'
          maxItems: 4
        hook_seconds:
          type: integer
          maximum: 86400
          minimum: 1
          description: How long each hook of the chart may run, for this service from
            now on.
      additionalProperties: false
    Reveal:
      type: object
      description: The revealed credentials; each request is audited.
      properties:
        credentials:
          type: object
          additionalProperties:
            type: string
      required:
      - credentials
    RevealRequest:
      type: object
      description: Whose credentials are wanted; by default those of the main user.
      properties:
        user:
          type: string
          default: ''
          maxLength: 63
        database:
          type: string
          default: ''
          description: Chooses its first user.
          maxLength: 63
      additionalProperties: false
    RevertRequest:
      type: object
      description: The ids of drifted fields or objects.
      properties:
        differences:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 16
          maxItems: 500
          minItems: 1
      required:
      - differences
      additionalProperties: false
    Revision:
      type: object
      description: One applied state of a service.
      properties:
        revision:
          type: integer
        at:
          type: string
          format: date-time
        by:
          type: string
          format: email
          nullable: true
          readOnly: true
        kind:
          type: string
        version:
          type: string
        server_version:
          type: string
          description: Return the version of the server itself; `version` is that
            of its package. Empty when it is not known.
          readOnly: true
        plan:
          type: string
        status:
          $ref: '#/components/schemas/RevisionStatusEnum'
        operation_id:
          type: string
          format: uuid
          nullable: true
        summary:
          type: string
        changed:
          type: array
          items:
            type: string
          description: Return the paths of the values that its request changed.
          readOnly: true
        commit:
          type: string
          description: Return the commit that its image was built from; empty if there
            is none.
          readOnly: true
        image:
          type: string
          description: Return the image that the user has named, without its registry;
            empty for a built one.
          readOnly: true
        can_roll_back:
          type: boolean
          description: Return whether the revision is a valid rollback target; the
            current one is, after an unapplied change.
          readOnly: true
      required:
      - at
      - by
      - can_roll_back
      - changed
      - commit
      - image
      - kind
      - operation_id
      - plan
      - revision
      - server_version
      - status
      - summary
      - version
    RevisionPage:
      type: object
      description: A page of RevisionOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Revision'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    RevisionStatusEnum:
      enum:
      - current
      - superseded
      - failed
      type: string
    RightSizing:
      type: object
      description: What the containers of a service should request. `detail` says
        what that is based on, or what is missing.
      properties:
        state:
          $ref: '#/components/schemas/RightSizingStateEnum'
        detail:
          type: string
        results:
          type: array
          items:
            $ref: '#/components/schemas/RequestAdvice'
        values:
          type: object
          additionalProperties: {}
          description: The `values` of a PATCH of the service that applies the advice.
      required:
      - detail
      - results
      - state
      - values
    RightSizingStateEnum:
      enum:
      - ready
      - simulated
      - too_little_history
      - not_installed
      - unreachable
      - not_available
      type: string
    RoleEnum:
      enum:
      - viewer
      - operator
      - member
      - owner
      type: string
    RoleRequest:
      type: object
      description: A new role, a new limit, or both.
      properties:
        role:
          $ref: '#/components/schemas/RoleEnum'
        environment:
          type: string
          nullable: true
          minLength: 1
          description: Limit the person to this environment, as `project/environment`;
            null for the whole organization.
          maxLength: 61
      minProperties: 1
      additionalProperties: false
    RoleSource:
      type: object
      description: A reason for a role.
      properties:
        via:
          type: string
          description: '`direct`, `team` or `sso`.'
        team:
          type: string
          default: ''
          description: The name of the team.
        role:
          $ref: '#/components/schemas/RoleEnum'
      required:
      - role
      - via
    RollbackRequest:
      type: object
      description: The revision to roll back to.
      properties:
        revision:
          type: integer
          minimum: 1
      required:
      - revision
      additionalProperties: false
    Rollout:
      type: object
      description: 'A rollout as its provider sees it: counts and causes, without
        identifying any service.'
      properties:
        id:
          type: string
          format: uuid
        package:
          type: string
        title:
          type: string
        version:
          type: string
        state:
          $ref: '#/components/schemas/RolloutStateEnum'
        stop_reason:
          oneOf:
          - $ref: '#/components/schemas/StopReasonEnum'
          - $ref: '#/components/schemas/BlankEnum'
        stages:
          type: array
          items:
            type: integer
        stage:
          type: integer
          description: The index of the current stage in `stages`, from 0.
        stage_since:
          type: string
          format: date-time
        watch_minutes:
          type: integer
          description: Return the watch time in minutes.
          readOnly: true
        max_failures:
          type: integer
        broken_first:
          type: boolean
        is_catching_up:
          type: boolean
          description: It is done, and still upgrades the services that it skipped.
        started_by:
          type: string
          nullable: true
        created_at:
          type: string
          format: date-time
        ended_at:
          type: string
          format: date-time
          nullable: true
        total:
          type: integer
          description: Return how many services the last stage reaches.
          readOnly: true
        services:
          allOf:
          - $ref: '#/components/schemas/RolloutServices'
          readOnly: true
        causes:
          type: array
          items:
            $ref: '#/components/schemas/RolloutCause'
          readOnly: true
      required:
      - broken_first
      - causes
      - created_at
      - ended_at
      - id
      - is_catching_up
      - max_failures
      - package
      - services
      - stage
      - stage_since
      - stages
      - state
      - stop_reason
      - title
      - total
      - version
      - watch_minutes
    RolloutCause:
      type: object
      description: A reason why upgrades failed, or were refused before any change,
        as predefined text.
      properties:
        state:
          $ref: '#/components/schemas/RolloutCauseStateEnum'
        cause_code:
          type: string
        title:
          type: string
        count:
          type: integer
      required:
      - cause_code
      - count
      - state
      - title
    RolloutCauseStateEnum:
      enum:
      - failed
      - refused
      type: string
    RolloutPage:
      type: object
      description: A page of RolloutOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Rollout'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    RolloutServices:
      type: object
      description: The number of services in each state.
      properties:
        offered:
          type: integer
        refused:
          type: integer
        upgrading:
          type: integer
        watched:
          type: integer
        works:
          type: integer
        failed:
          type: integer
        left:
          type: integer
      required:
      - failed
      - left
      - offered
      - refused
      - upgrading
      - watched
      - works
    RolloutStateEnum:
      enum:
      - running
      - paused
      - stopped
      - done
      type: string
    Room:
      type: object
      description: 'Resource amounts: CPU in cores, memory in bytes, and numbers of
        pods and GPUs.'
      properties:
        cpu:
          type: number
          format: double
        memory:
          type: integer
        pods:
          type: integer
        gpu:
          type: integer
      required:
      - cpu
      - gpu
      - memory
      - pods
    RotateRequest:
      type: object
      description: Whose password is rotated; by default the main user's.
      properties:
        name:
          type: string
          default: ''
          maxLength: 63
        everything:
          type: boolean
          default: false
          description: 'After a leak: all users and internal passwords.'
        overlap_minutes:
          type: integer
          maximum: 1440
          minimum: 0
          default: 0
          description: How long both passwords work, for clients that you change.
      additionalProperties: false
    Rule:
      type: object
      description: One permission, with the reason for it.
      properties:
        api_groups:
          type: array
          items:
            type: string
        resources:
          type: array
          items:
            type: string
        verbs:
          type: array
          items:
            type: string
        resource_names:
          type: array
          items:
            type: string
        why:
          type: string
      required:
      - api_groups
      - resource_names
      - resources
      - verbs
      - why
    RunLine:
      type: object
      description: A line of a run's log, with secrets masked.
      properties:
        time:
          type: string
        pod:
          type: string
        container:
          type: string
        text:
          type: string
      required:
      - container
      - pod
      - text
      - time
    RunSchedule:
      type: object
      description: When the job runs by itself.
      properties:
        cron:
          type: string
        time_zone:
          type: string
        text:
          type: string
          description: The schedule in words.
        next_at:
          type: string
          format: date-time
          nullable: true
      required:
      - cron
      - next_at
      - text
      - time_zone
    RunStateEnum:
      enum:
      - pending
      - running
      - succeeded
      - failed
      - stopped
      type: string
    RunTokenRequest:
      type: object
      description: The OIDC token of a CI run, issued with the portal's URL as its
        audience.
      properties:
        token:
          type: string
          minLength: 1
          maxLength: 8000
      required:
      - token
      additionalProperties: false
    RunTriggerEnum:
      enum:
      - change
      - schedule
      - request
      type: string
    RunningEstimate:
      type: object
      description: The cost of a service or stack at its present size.
      properties:
        has_prices:
          type: boolean
          description: Whether this or any other plan has a price.
        price:
          allOf:
          - $ref: '#/components/schemas/Estimate'
          nullable: true
      required:
      - has_prices
      - price
    Sample:
      type: object
      description: What exists of an organization's sample. Without one, all fields
        are null.
      properties:
        project:
          type: string
          nullable: true
          description: The name of its project.
        cluster_id:
          type: string
          format: uuid
          nullable: true
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
          description: The one that is under way, or the last if it did not succeed.
        waiting_model_id:
          type: string
          format: uuid
          nullable: true
          description: The service whose model awaits approval.
        grant:
          allOf:
          - $ref: '#/components/schemas/SampleGrant'
          nullable: true
          description: Only a sample that an owner has created has one.
      required:
      - cluster_id
      - grant
      - operation
      - project
      - waiting_model_id
    SampleGrant:
      type: object
      description: The grant by which the sample's provider manages one of its services.
      properties:
        id:
          type: string
          format: uuid
        provider:
          type: string
        service_id:
          type: string
          format: uuid
      required:
      - id
      - provider
      - service_id
    ScaleRequest:
      type: object
      description: The component to scale and its number of replicas.
      properties:
        component:
          type: string
          minLength: 1
          maxLength: 40
        replicas:
          type: integer
          maximum: 1000
          minimum: 0
      required:
      - replicas
      additionalProperties: false
    Scaling:
      type: object
      description: How one component may be scaled. `in` and `out` are free or refused.
      properties:
        component:
          type: string
        title:
          type: string
        replicas:
          type: integer
        minimum:
          type: integer
        maximum:
          type: integer
          nullable: true
        allowed:
          type: array
          items:
            type: integer
          nullable: true
        out:
          type: string
        reason:
          type: string
        in:
          type: string
      required:
      - allowed
      - component
      - in
      - maximum
      - minimum
      - out
      - reason
      - replicas
      - title
    ScheduledCommand:
      type: object
      description: A scheduled command of an app.
      properties:
        cron:
          type: string
        time_zone:
          type: string
        text:
          type: string
          description: The schedule in words.
        next_at:
          type: string
          format: date-time
          nullable: true
        name:
          type: string
      required:
      - cron
      - name
      - next_at
      - text
      - time_zone
    ScopeEnum:
      enum:
      - inside
      - outside
      type: string
    ScopedToken:
      type: object
      description: A token of a service account, without its secret value.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        prefix:
          type: string
        created_at:
          type: string
          format: date-time
        expires_at:
          type: string
          format: date-time
          nullable: true
        last_used_at:
          type: string
          format: date-time
          nullable: true
        scopes:
          type: array
          items:
            $ref: '#/components/schemas/ScopesEnum'
        cluster:
          type: string
          format: uuid
          nullable: true
        namespace:
          type: string
      required:
      - cluster
      - created_at
      - expires_at
      - id
      - last_used_at
      - name
      - namespace
      - prefix
      - scopes
    ScopedTokenRequest:
      type: object
      description: A new token of a service account. It expires after 90 days by default,
        and after a year at the latest.
      properties:
        scopes:
          type: array
          items:
            $ref: '#/components/schemas/ScopesEnum'
          maxItems: 10
          minItems: 1
        cluster:
          type: string
          format: uuid
          nullable: true
          description: Limit it to this cluster.
        namespace:
          type: string
          minLength: 1
          description: Limit it to this namespace.
          pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$
        name:
          type: string
          minLength: 1
          maxLength: 80
        expires_in_minutes:
          type: integer
          maximum: 527040
          minimum: 1
          default: 129600
      required:
      - name
      - scopes
      additionalProperties: false
    ScopesEnum:
      enum:
      - read
      - operate
      - deploy
      - credentials
      type: string
    SecondFactor:
      type: object
      description: An authenticator app or a passkey.
      properties:
        number:
          type: integer
        kind:
          type: string
          description: Return totp or passkey.
          readOnly: true
        name:
          type: string
          default: Authenticator app
        created_at:
          type: string
          format: date-time
        last_used_at:
          type: string
          format: date-time
          nullable: true
      required:
      - created_at
      - kind
      - last_used_at
      - number
    SecretKeyRequest:
      type: object
      description: A key of a Secret.
      properties:
        secret:
          type: string
          minLength: 1
          description: A Secret; {release} stands for the release's name.
          pattern: ^[a-z0-9{]([a-z0-9.{}-]{0,251}[a-z0-9}])?$
        key:
          type: string
          minLength: 1
          pattern: ^[-._a-zA-Z0-9]{1,253}$
      required:
      - key
      - secret
      additionalProperties: false
    Series:
      type: object
      description: 'A series of a graph: a value for each of `times`, null for a gap.
        `limit` marks a request, limit or size.'
      properties:
        label:
          type: string
        values:
          type: array
          items:
            type: number
            format: double
            nullable: true
        limit:
          type: boolean
      required:
      - label
      - limit
      - values
    Service:
      type: object
      description: 'An installed service: its desired state, latest operation and
        health.'
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        organization:
          type: string
        cluster:
          allOf:
          - $ref: '#/components/schemas/ClusterRef'
          readOnly: true
        namespace:
          type: string
        package:
          allOf:
          - $ref: '#/components/schemas/ServicePackage'
          readOnly: true
        version:
          type: string
        version_state:
          $ref: '#/components/schemas/VersionStateEnum'
        version_reason:
          type: string
          description: Why its provider deprecated or withdrew the version.
        successor:
          type: string
          description: 'The replacement that its provider recommends: a version or
            a package.'
        channel:
          type: string
          nullable: true
          description: The release channel that the service follows.
        server_version:
          type: string
          description: Return the version of the server itself; `version` is that
            of its package. Empty when it is not known.
          readOnly: true
        plan:
          type: string
        desired:
          allOf:
          - $ref: '#/components/schemas/Desired'
          readOnly: true
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
        health:
          allOf:
          - $ref: '#/components/schemas/Health'
          readOnly: true
        availability:
          allOf:
          - $ref: '#/components/schemas/Availability'
          nullable: true
          readOnly: true
        scaling:
          type: array
          items:
            $ref: '#/components/schemas/Scaling'
          readOnly: true
        costs:
          type: array
          items:
            $ref: '#/components/schemas/Cost'
          readOnly: true
        labels:
          type: object
          additionalProperties:
            type: string
        update:
          allOf:
          - $ref: '#/components/schemas/Update'
          nullable: true
          readOnly: true
        state:
          $ref: '#/components/schemas/ServiceStateEnum'
        installed:
          type: boolean
        is_standby:
          type: boolean
          description: Return whether it is a read-only standby of another service.
          readOnly: true
        has_variables:
          type: boolean
          description: Return whether it runs its user's own program, whose variables
            are the values `env` and `secrets`.
          readOnly: true
        has_scheduled_commands:
          type: boolean
          description: Return whether it is an app with at least one scheduled command.
          readOnly: true
        has_runs:
          type: boolean
          description: 'Return whether it has a run history: it is a job, or can have
            scheduled commands.'
          readOnly: true
        is_job:
          type: boolean
          description: Return whether it does nothing but its runs.
          readOnly: true
        has_model_versions:
          type: boolean
          description: Return whether it serves versions of a model.
          readOnly: true
        has_access:
          type: boolean
          description: Return whether it has users, or lists its databases, topics,
            buckets or keyspaces.
          readOnly: true
        data_kept:
          type: array
          items:
            $ref: '#/components/schemas/KeptClaim'
        deletion_protection:
          type: boolean
        restorable_until:
          type: string
          format: date-time
          nullable: true
          description: Return the time until which its uninstall can be undone; null
            when it cannot.
          readOnly: true
        has_deployments:
          type: boolean
          description: Return whether it is built from source.
          readOnly: true
        delete_data_at:
          type: string
          format: date-time
          nullable: true
          description: When its retained data is deleted.
        stack:
          allOf:
          - $ref: '#/components/schemas/StackRef'
          nullable: true
        managed_by:
          allOf:
          - $ref: '#/components/schemas/ManagedBy'
          nullable: true
        bound_to:
          type: array
          items:
            $ref: '#/components/schemas/BoundService'
          nullable: true
          readOnly: true
        bound_by:
          type: array
          items:
            $ref: '#/components/schemas/BoundService'
          nullable: true
          readOnly: true
        created_at:
          type: string
          format: date-time
        created_by:
          type: string
          format: email
          nullable: true
          readOnly: true
      required:
      - availability
      - bound_by
      - bound_to
      - cluster
      - costs
      - created_at
      - created_by
      - data_kept
      - delete_data_at
      - desired
      - has_access
      - has_deployments
      - has_model_versions
      - has_runs
      - has_scheduled_commands
      - has_variables
      - health
      - id
      - installed
      - is_job
      - is_standby
      - labels
      - name
      - namespace
      - operation
      - organization
      - package
      - plan
      - restorable_until
      - scaling
      - server_version
      - stack
      - state
      - successor
      - update
      - version
      - version_reason
      - version_state
    ServiceAccount:
      type: object
      description: A service account with its tokens and CI jobs.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        email:
          type: string
          description: Names it in operations and the audit trail.
        created_at:
          type: string
          format: date-time
        tokens:
          type: array
          items:
            $ref: '#/components/schemas/ScopedToken'
        jobs:
          type: array
          items:
            $ref: '#/components/schemas/ServiceAccountJob'
      required:
      - created_at
      - email
      - id
      - jobs
      - name
      - tokens
    ServiceAccountJob:
      type: object
      description: A CI job that acts as a service account.
      properties:
        scopes:
          type: array
          items:
            $ref: '#/components/schemas/ScopesEnum'
        cluster:
          type: string
          format: uuid
          nullable: true
        namespace:
          type: string
        id:
          type: string
          format: uuid
        issuer:
          type: string
        repository_id:
          type: string
        workflow:
          type: string
        branch:
          type: string
        environment:
          type: string
        last_used_at:
          type: string
          format: date-time
          nullable: true
      required:
      - branch
      - cluster
      - environment
      - id
      - issuer
      - last_used_at
      - namespace
      - repository_id
      - scopes
      - workflow
    ServiceAccountJobRequest:
      type: object
      description: A CI job whose runs get tokens with these rights for 15 minutes.
      properties:
        issuer:
          type: string
          format: uri
          minLength: 1
          default: https://token.actions.githubusercontent.com
          maxLength: 200
        repository_id:
          type: string
          minLength: 1
          description: The number of the repository (GitHub) or project (GitLab),
            not its name.
          pattern: ^[0-9]{1,40}$
        workflow:
          type: string
          minLength: 1
          description: The file, such as .github/workflows/release.yml or .gitlab-ci.yml.
          pattern: ^[\w./-]{1,200}$
        environment:
          type: string
          default: ''
          maxLength: 100
        scopes:
          type: array
          items:
            $ref: '#/components/schemas/ScopesEnum'
          maxItems: 10
          minItems: 1
        cluster:
          type: string
          format: uuid
          nullable: true
          description: Limit it to this cluster.
        namespace:
          type: string
          minLength: 1
          description: Limit it to this namespace.
          pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$
        branch:
          type: string
          default: main
          description: Empty for any branch, tag or pull request.
          maxLength: 200
      required:
      - repository_id
      - scopes
      - workflow
      additionalProperties: false
    ServiceAccountPage:
      type: object
      description: A page of ServiceAccountOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ServiceAccount'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ServiceAccountRequest:
      type: object
      description: A new service account.
      properties:
        name:
          type: string
          minLength: 1
          pattern: ^[a-z0-9](?:[a-z0-9-]{0,38}[a-z0-9])?$
      required:
      - name
      additionalProperties: false
    ServiceCopy:
      type: object
      description: What the copy of one service gets.
      properties:
        name:
          type: string
        package:
          type: string
        source_plan:
          type: string
        plan:
          type: string
        has_data:
          type: boolean
        has_backup:
          type: boolean
          description: Its data can be chosen.
        is_queue:
          type: boolean
          description: It gets its data only by `data_of`.
        kept_variables:
          type: array
          items:
            type: string
          description: The names of its source's.
        credentials:
          type: array
          items:
            type: string
          description: Those of them that may give access to the source's external
            accounts.
        held:
          type: array
          items:
            type: string
          description: What does not run because of them.
        url:
          type: string
        notes:
          type: array
          items:
            type: string
      required:
      - credentials
      - has_backup
      - has_data
      - held
      - is_queue
      - kept_variables
      - name
      - notes
      - package
      - plan
      - source_plan
      - url
    ServiceEvent:
      type: object
      description: An event of a service.
      properties:
        at:
          type: string
          format: date-time
        kind:
          $ref: '#/components/schemas/ServiceEventKindEnum'
        level:
          type: string
        reason:
          type: string
        object:
          type: string
        message:
          type: string
        count:
          type: integer
      required:
      - at
      - count
      - kind
      - level
      - message
      - object
      - reason
    ServiceEventKindEnum:
      enum:
      - cluster
      - health
      - operation
      type: string
    ServiceEvents:
      type: object
      description: What happened to a service, newest first.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ServiceEvent'
      required:
      - results
    ServiceImport:
      type: object
      description: What a service imports from, and its latest import.
      properties:
        schemes:
          type: array
          items:
            type: string
          description: The schemes of the accepted URIs.
        takes_files:
          type: boolean
        excludes_schemas:
          type: boolean
          description: Whether schemas can be left out.
        refusal:
          type: string
          description: Why it cannot import now; empty when it can.
        latest:
          allOf:
          - $ref: '#/components/schemas/Import'
          nullable: true
      required:
      - excludes_schemas
      - latest
      - refusal
      - schemes
      - takes_files
    ServiceIncident:
      type: object
      description: 'An incident for one customer: with the times of its own service,
        and nothing about others.'
      properties:
        id:
          type: string
          format: uuid
        cause:
          type: string
          description: Return its cause, as a predefined text.
          readOnly: true
        severity:
          $ref: '#/components/schemas/AlertSeverityEnum'
        state:
          allOf:
          - $ref: '#/components/schemas/IncidentStateEnum'
          readOnly: true
        started_at:
          type: string
          format: date-time
        recovered_at:
          type: string
          format: date-time
          nullable: true
        updates:
          type: array
          items:
            $ref: '#/components/schemas/IncidentUpdate'
      required:
      - cause
      - id
      - recovered_at
      - severity
      - started_at
      - state
      - updates
    ServiceLevel:
      type: object
      description: The availability of one or more services while they were managed.
      properties:
        percent:
          type: number
          format: double
          nullable: true
          description: Rounded down; null without observed time.
        targets:
          type: array
          items:
            type: number
            format: double
          description: Those of their plans, lowest first.
        below_target:
          type: integer
          description: How many of the services have missed their own target.
        observed_seconds:
          type: integer
        down_seconds:
          type: integer
        outages:
          type: integer
        seconds_to_recover:
          type: integer
          nullable: true
          description: The mean duration of the outages that have ended.
      required:
      - below_target
      - down_seconds
      - observed_seconds
      - outages
      - percent
      - seconds_to_recover
      - targets
    ServiceManagement:
      type: object
      description: Whether a service can be managed by its provider; `grant` is null
        unless it is.
      properties:
        offer:
          $ref: '#/components/schemas/ManagementOffer'
        grant:
          allOf:
          - $ref: '#/components/schemas/ManagementGrant'
          nullable: true
      required:
      - grant
      - offer
    ServiceNode:
      type: object
      description: A pod of a service with the role and lag it reports; `problem`
        says why it reports none.
      properties:
        name:
          type: string
        component:
          type: string
        title:
          type: string
        ready:
          type: boolean
        node:
          type: string
        zone:
          type: string
        role:
          type: string
          nullable: true
        lag:
          allOf:
          - $ref: '#/components/schemas/Lag'
          nullable: true
        problem:
          type: string
      required:
      - component
      - lag
      - name
      - node
      - problem
      - ready
      - role
      - title
      - zone
    ServiceNodes:
      type: object
      description: The pods of a service; empty when its package does not describe
        them.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ServiceNode'
      required:
      - results
    ServicePackage:
      type: object
      description: The package of a service, with its provider.
      properties:
        name:
          type: string
        provider:
          type: string
          description: The first part of the package reference provider/name.
        title:
          type: string
        icon_url:
          type: string
        provider_name:
          type: string
      required:
      - icon_url
      - name
      - provider
      - provider_name
      - title
    ServicePage:
      type: object
      description: A page of ServiceOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Service'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ServicePort:
      type: object
      description: A port of a Service.
      properties:
        port:
          type: integer
        protocol:
          type: string
          description: Empty when unknown.
      required:
      - port
      - protocol
    ServiceStateEnum:
      enum:
      - planned
      - present
      - uninstalled
      - scratch
      type: string
    ServiceSummary:
      type: object
      description: 'A service in a list: a subset of the full service''s fields, with
        the same names and meanings.'
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        namespace:
          type: string
        state:
          $ref: '#/components/schemas/ServiceStateEnum'
        installed:
          type: boolean
        is_standby:
          type: boolean
        cluster:
          $ref: '#/components/schemas/ClusterName'
        package:
          $ref: '#/components/schemas/PackageRef'
        version:
          type: string
        version_state:
          $ref: '#/components/schemas/VersionStateEnum'
        server_version:
          type: string
        update:
          allOf:
          - $ref: '#/components/schemas/Update'
          nullable: true
        plan:
          type: string
        desired:
          $ref: '#/components/schemas/Replicas'
        health:
          $ref: '#/components/schemas/HealthSummary'
        operation:
          allOf:
          - $ref: '#/components/schemas/OperationSummary'
          nullable: true
        stack:
          allOf:
          - $ref: '#/components/schemas/StackRef'
          nullable: true
        labels:
          type: object
          additionalProperties:
            type: string
        restorable_until:
          type: string
          format: date-time
          nullable: true
        delete_data_at:
          type: string
          format: date-time
          nullable: true
        created_at:
          type: string
          format: date-time
      required:
      - cluster
      - created_at
      - delete_data_at
      - desired
      - health
      - id
      - installed
      - is_standby
      - labels
      - name
      - namespace
      - operation
      - package
      - plan
      - restorable_until
      - server_version
      - stack
      - state
      - update
      - version
      - version_state
    ServiceSummaryPage:
      type: object
      description: A page of ServiceSummaryOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/ServiceSummary'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    ServiceTotals:
      type: object
      description: How many services there are by cluster, package, namespace and
        label.
      properties:
        clusters:
          type: array
          items:
            $ref: '#/components/schemas/ClusterTotal'
        packages:
          type: array
          items:
            $ref: '#/components/schemas/PackageTotal'
        namespaces:
          type: array
          items:
            $ref: '#/components/schemas/NamespaceTotal'
        labels:
          type: array
          items:
            $ref: '#/components/schemas/LabelTotal'
      required:
      - clusters
      - labels
      - namespaces
      - packages
    ServiceUsage:
      type: object
      description: The usage of a service under one plan; data retained after an uninstall
        has no plan.
      properties:
        hours:
          type: number
          format: double
          description: Hours of the plan.
        cpu_hours:
          type: number
          format: double
          description: Requested cores × hours.
        memory_gib_hours:
          type: number
          format: double
        storage_gib_hours:
          type: number
          format: double
        costs:
          type: array
          items:
            $ref: '#/components/schemas/Money'
        service:
          type: string
          format: uuid
        name:
          type: string
        cluster:
          type: string
        package:
          type: string
        plan:
          type: string
        is_practice:
          type: boolean
          description: On a practice cluster, where nothing has a price.
      required:
      - cluster
      - costs
      - cpu_hours
      - hours
      - is_practice
      - memory_gib_hours
      - name
      - package
      - plan
      - service
      - storage_gib_hours
    ServiceUser:
      type: object
      description: A user inside a service.
      properties:
        name:
          type: string
        access:
          type: string
          description: read, write, owner, or custom for other rights in the values.
        database:
          type: string
        options:
          type: object
          additionalProperties:
            type: string
        origin:
          type: string
          description: main, listed for one in the values, or binding for an app's
            own.
        used_by:
          type: array
          items:
            $ref: '#/components/schemas/BoundApp'
        rotated_at:
          type: string
          nullable: true
        restarts_servers:
          type: boolean
          description: Its rotation restarts the servers.
        is_rotating:
          type: boolean
          description: Two passwords work, until a rotation has finished.
      required:
      - access
      - database
      - is_rotating
      - name
      - options
      - origin
      - restarts_servers
      - rotated_at
      - used_by
    ServiceUsers:
      type: object
      description: The users of a service, the main one first.
      properties:
        refusal:
          type: string
          description: Why they cannot be changed now; empty when they can.
        results:
          type: array
          items:
            $ref: '#/components/schemas/ServiceUser'
        levels:
          type: array
          items:
            type: string
          description: The access that a new one can have.
        options:
          type: array
          items:
            $ref: '#/components/schemas/UserOption'
        databases:
          type: array
          items:
            type: string
          description: Those in the values, main one first.
        has_topics:
          type: boolean
          description: Its topics can be created, changed and deleted now.
        after_leak:
          type: string
          description: What to know when everything is rotated.
      required:
      - after_leak
      - databases
      - has_topics
      - levels
      - options
      - refusal
      - results
    Session:
      type: object
      description: The signed-in user, the CSRF token, and the features that the portal
        allows.
      properties:
        user:
          allOf:
          - $ref: '#/components/schemas/Me'
          nullable: true
        csrf_token:
          type: string
        features:
          $ref: '#/components/schemas/Features'
      required:
      - csrf_token
      - features
      - user
    SetActionEnum:
      enum:
      - install
      - change
      - retry
      - wait
      - adopt
      - prune
      - release
      - keep
      - none
      type: string
    SetFileRequest:
      type: object
      description: A YAML file with any number of documents.
      properties:
        name:
          type: string
          minLength: 1
          description: For errors, and to record the source of its services.
          maxLength: 500
        text:
          type: string
      required:
      - name
      - text
      additionalProperties: false
    SetPlan:
      type: object
      description: The plan in dependency order, and the operation that carries it
        out.
      properties:
        name:
          type: string
        differs:
          type: boolean
        results:
          type: array
          items:
            $ref: '#/components/schemas/PlannedTarget'
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
      required:
      - differs
      - name
      - operation
      - results
    SetPriceRequest:
      type: object
      description: A new price for a plan; omitted amounts are zero.
      properties:
        plan:
          type: string
          default: ''
          maxLength: 40
        currency:
          type: string
          minLength: 1
          maxLength: 3
        per_hour:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
        per_cpu_hour:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
        per_memory_hour:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
        per_storage_month:
          type: string
          format: decimal
          pattern: ^-?\d{0,8}(?:\.\d{0,6})?$
        since:
          type: string
          format: date-time
          nullable: true
      required:
      - currency
      additionalProperties: false
    ShareQuota:
      type: object
      description: A quota as it was given.
      properties:
        cpu:
          type: string
        memory:
          type: string
        storage:
          type: string
        scratch:
          type: string
        gpu:
          type: integer
        services:
          type: integer
      required:
      - cpu
      - gpu
      - memory
      - scratch
      - services
      - storage
    ShareQuotaRequest:
      type: object
      description: The sum of CPU requests, memory limits, volume sizes and NVIDIA
        GPUs, and the number of services.
      properties:
        cpu:
          type: string
          minLength: 1
          pattern: ^[0-9]{1,6}(\.[0-9]{1,3}|m)?$
        memory:
          type: string
          minLength: 1
          pattern: ^(0|[0-9]{1,6}(\.[0-9]{1,3})?[MGT]i?)$
        storage:
          type: string
          minLength: 1
          pattern: ^(0|[0-9]{1,6}(\.[0-9]{1,3})?[MGT]i?)$
        scratch:
          type: string
          minLength: 1
          description: The ephemeral storage limit of each container; 5Gi by default.
          pattern: ^[1-9][0-9]{0,3}[MG]i?$
        gpu:
          type: integer
          maximum: 10000
          minimum: 0
        services:
          type: integer
          maximum: 10000
          minimum: 0
      additionalProperties: false
    ShareRequest:
      type: object
      description: An organization to share a package with.
      properties:
        organization:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[-a-zA-Z0-9_]+$
      required:
      - organization
      additionalProperties: false
    ShareTermsRequest:
      type: object
      description: What a guest may use. What is left out stays as it is.
      properties:
        quota:
          $ref: '#/components/schemas/ShareQuotaRequest'
        packages:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 141
          description: Empty allows all.
          maxItems: 100
        pod_security:
          $ref: '#/components/schemas/PodSecurityEnum'
        domain:
          description: Ingresses may use it and its subdomains. Empty allows none.
          oneOf:
          - type: string
            maxLength: 200
            pattern: ^(([a-z0-9][a-z0-9-]*\.)+[a-z0-9-]+)?$
          - type: string
            maxLength: 0
        networks:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 50
          description: The private networks that pods may reach, in CIDR notation.
          maxItems: 20
      additionalProperties: false
    ShareUsage:
      type: object
      description: The use of a quota, as last read from the cluster.
      properties:
        cpu:
          $ref: '#/components/schemas/QuotaUse'
        memory:
          $ref: '#/components/schemas/QuotaUse'
        storage:
          $ref: '#/components/schemas/QuotaUse'
        gpu:
          $ref: '#/components/schemas/QuotaUse'
        services:
          $ref: '#/components/schemas/QuotaUse'
      required:
      - cpu
      - gpu
      - memory
      - services
      - storage
    Shared:
      type: object
      description: The organization's other connections to the same physical cluster,
        and whether other organizations use it.
      properties:
        registrations:
          type: array
          items:
            $ref: '#/components/schemas/Registration'
        by_others:
          type: boolean
      required:
      - by_others
      - registrations
    ShownAddress:
      type: object
      description: The main address.
      properties:
        service:
          type: string
        port:
          type: integer
        protocol:
          type: string
        by:
          allOf:
          - $ref: '#/components/schemas/ByEnum'
          description: The source of this information.
      required:
      - by
      - port
      - protocol
      - service
    ShownConnect:
      type: object
      description: What a service's Connect page will show, and the Services and Secrets
        to choose from.
      properties:
        address:
          allOf:
          - $ref: '#/components/schemas/ShownAddress'
          nullable: true
        login:
          allOf:
          - $ref: '#/components/schemas/ShownLogin'
          nullable: true
        services:
          type: array
          items:
            $ref: '#/components/schemas/ChartService'
        secrets:
          type: array
          items:
            $ref: '#/components/schemas/ChartSecret'
      required:
      - address
      - login
      - secrets
      - services
    ShownLogin:
      type: object
      description: The login.
      properties:
        entries:
          type: array
          items:
            $ref: '#/components/schemas/LoginEntry'
        by:
          allOf:
          - $ref: '#/components/schemas/ByEnum'
          description: The source of this information.
      required:
      - by
      - entries
    ShownService:
      type: object
      description: 'What a provider sees of a service that it was asked about: no
        values, no names of people, no secrets.'
      properties:
        name:
          type: string
        package:
          type: string
        version:
          type: string
        plan:
          type: string
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
          description: Return the reason for its health status.
          readOnly: true
        since:
          type: string
          format: date-time
          nullable: true
        kubernetes:
          type: string
          description: Return the Kubernetes version of the service's cluster.
          readOnly: true
        objects:
          allOf:
          - $ref: '#/components/schemas/Objects'
          readOnly: true
        events:
          type: array
          items:
            $ref: '#/components/schemas/ServiceEvent'
          readOnly: true
      required:
      - events
      - kubernetes
      - name
      - objects
      - package
      - plan
      - reason
      - since
      - verdict
      - version
    Sign:
      type: object
      description: What a playbook has found, other than drift.
      properties:
        playbook:
          $ref: '#/components/schemas/PlaybookEnum'
        text:
          type: string
        repair:
          type: string
          description: The verb of its repair; empty when there is none.
        pod:
          type: string
          description: The pod that the repair replaces.
        node:
          type: string
          description: The node that must be off before the repair.
      required:
      - node
      - playbook
      - pod
      - repair
      - text
    SignInRecoveryRequest:
      type: object
      description: Who is locked out.
      properties:
        email:
          type: string
          minLength: 1
          maxLength: 254
        organization:
          type: string
          minLength: 1
          maxLength: 40
      minProperties: 1
      additionalProperties: false
    SignInRequest:
      type: object
      description: Email and password.
      properties:
        email:
          type: string
          minLength: 1
          maxLength: 254
        password:
          type: string
          minLength: 1
          maxLength: 500
      required:
      - email
      - password
      additionalProperties: false
    SignInSteps:
      type: object
      description: What the sign-in page offers.
      properties:
        provider:
          type: string
          nullable: true
          description: The name of the portal's identity provider.
        requires_sso:
          type: boolean
        factors:
          type: array
          items:
            type: string
          description: If not empty, the sign-in needs one of them next.
        linking:
          allOf:
          - $ref: '#/components/schemas/PendingLink'
          nullable: true
        failure:
          allOf:
          - $ref: '#/components/schemas/Problem'
          nullable: true
          description: Why the last single sign-on failed.
      required:
      - factors
      - failure
      - linking
      - provider
      - requires_sso
    SignInTokenRequest:
      type: object
      description: Email and password, for a new token.
      properties:
        email:
          type: string
          minLength: 1
          maxLength: 254
        password:
          type: string
          minLength: 1
          maxLength: 500
        name:
          type: string
          minLength: 1
          default: API token
          maxLength: 80
        expires_in_days:
          type: integer
          maximum: 3650
          minimum: 1
          nullable: true
          default: 90
        code:
          type: string
          description: Of an authenticator app, or a recovery code.
          maxLength: 40
      required:
      - email
      - password
      additionalProperties: false
    SignOff:
      type: object
      description: One person's approval.
      properties:
        email:
          type: string
        comment:
          type: string
        created_at:
          type: string
          format: date-time
      required:
      - comment
      - created_at
      - email
    SignOnSettings:
      type: object
      description: How people sign in to an organization or to the portal.
      properties:
        redirect_uri:
          type: string
          description: To enter at the provider.
        provider:
          allOf:
          - $ref: '#/components/schemas/IdentityProvider'
          nullable: true
        mappings:
          type: array
          items:
            $ref: '#/components/schemas/GroupMapping'
        requires_sso:
          type: boolean
        requires_second_factor:
          type: boolean
        break_glass:
          type: string
          nullable: true
        has_signed_on:
          type: boolean
          description: Whether this session or token went through the provider.
        people_not_linked:
          type: integer
        people_without_factor:
          type: integer
        last_test:
          allOf:
          - $ref: '#/components/schemas/SignOnTest'
          nullable: true
      required:
      - break_glass
      - has_signed_on
      - last_test
      - mappings
      - people_not_linked
      - people_without_factor
      - provider
      - redirect_uri
      - requires_second_factor
      - requires_sso
    SignOnStart:
      type: object
      description: The provider's sign-in page.
      properties:
        url:
          type: string
      required:
      - url
    SignOnStartRequest:
      type: object
      description: A visit to the provider of an organization, or of the portal.
      properties:
        next:
          type: string
          minLength: 1
          default: /
          description: The path to open afterwards.
          maxLength: 1000
        organization:
          type: string
          default: ''
          maxLength: 40
        purpose:
          $ref: '#/components/schemas/PurposeEnum'
      required:
      - purpose
      additionalProperties: false
    SignOnTest:
      type: object
      description: The claims of a test sign-in, and the roles that the current mappings
        give them.
      properties:
        at:
          type: string
          format: date-time
        email:
          type: string
        claims:
          type: object
          additionalProperties: {}
        groups:
          type: array
          items:
            type: string
        roles:
          type: array
          items:
            $ref: '#/components/schemas/MappedRole'
        warnings:
          type: array
          items:
            type: string
      required:
      - at
      - claims
      - email
      - groups
      - roles
      - warnings
    SignUpInvitation:
      type: object
      description: A new invitation. Its link cannot be retrieved again.
      properties:
        link:
          type: string
          format: uri
        expires_at:
          type: string
          format: date-time
      required:
      - expires_at
      - link
    SignUpLimit:
      type: object
      description: A limit for people who signed up by themselves.
      properties:
        what:
          type: string
        most:
          type: integer
      required:
      - most
      - what
    SignUpLink:
      type: object
      description: Whom a sign-up link is for.
      properties:
        email:
          type: string
          format: email
        next:
          type: string
          description: The path to open afterwards.
        expires_at:
          type: string
          format: date-time
      required:
      - email
      - expires_at
      - next
    SignUpRequest:
      type: object
      description: The address that gets a sign-up link.
      properties:
        email:
          type: string
          format: email
          minLength: 1
          maxLength: 254
        next:
          type: string
          minLength: 1
          default: /
          description: The path to open afterwards.
          maxLength: 1000
      required:
      - email
      additionalProperties: false
    SignUpSettings:
      type: object
      description: Who may sign up, and what prevents it.
      properties:
        admits:
          $ref: '#/components/schemas/AdmitsEnum'
        domains:
          type: array
          items:
            type: string
        is_catalog_public:
          type: boolean
        obstacles:
          type: array
          items:
            type: string
          description: What prevents sign-up, if anything.
        limits:
          type: array
          items:
            $ref: '#/components/schemas/SignUpLimit'
        invitations:
          type: array
          items:
            $ref: '#/components/schemas/SignUpLink'
      required:
      - admits
      - domains
      - invitations
      - is_catalog_public
      - limits
      - obstacles
    SignUpSettingsRequest:
      type: object
      description: Changes of the sign-up settings.
      properties:
        admits:
          $ref: '#/components/schemas/AdmitsEnum'
        domains:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 253
            pattern: ^[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$
          description: The mail domains that `domains` allows, without their subdomains.
          maxItems: 50
        is_catalog_public:
          type: boolean
      minProperties: 1
      additionalProperties: false
    Size:
      type: object
      description: 'A size in the service''s custom values that overrides a plan:
        `now` is the current size, `plan` the plan''s.'
      properties:
        kind:
          $ref: '#/components/schemas/SizeKindEnum'
        component:
          type: string
        title:
          type: string
        path:
          type: string
        now: {}
        plan: {}
      required:
      - component
      - kind
      - now
      - path
      - plan
      - title
    SizeKindEnum:
      enum:
      - nodes
      - volume
      type: string
    Sizes:
      type: object
      description: The sizes to ask the user about before switching plans.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Size'
      required:
      - results
    SizesEnum:
      enum:
      - keep
      - plan
      type: string
    Snippet:
      type: object
      description: A code snippet to copy.
      properties:
        id:
          type: string
        title:
          type: string
        language:
          type: string
        text:
          type: string
      required:
      - id
      - language
      - text
      - title
    SourceUpload:
      type: object
      description: A stored folder; its id goes into the value `source.upload`.
      properties:
        id:
          type: string
          format: uuid
        bytes:
          type: integer
      required:
      - bytes
      - id
    SourceUploadRequest:
      type: object
      description: A folder to build.
      properties:
        archive:
          type: string
          format: binary
          description: A .tar.gz archive of at most 10 MiB.
      required:
      - archive
      additionalProperties: false
    Stack:
      type: object
      description: An installed stack and its services.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        organization:
          type: string
        cluster:
          $ref: '#/components/schemas/ClusterRef'
        namespace:
          type: string
        package:
          allOf:
          - $ref: '#/components/schemas/PackageRef'
          readOnly: true
        version:
          type: string
        plan:
          type: string
        generation:
          type: integer
          readOnly: true
          description: Send it as If-Match with the next change.
        state:
          $ref: '#/components/schemas/StackStateEnum'
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
        health:
          allOf:
          - $ref: '#/components/schemas/StackHealth'
          readOnly: true
        members:
          type: array
          items:
            $ref: '#/components/schemas/StackMember'
          readOnly: true
        managed_by:
          allOf:
          - $ref: '#/components/schemas/ManagedBy'
          nullable: true
        restorable_until:
          type: string
          format: date-time
          nullable: true
          description: Return the time until which its uninstalled services can be
            restored; null when none can.
          readOnly: true
        created_at:
          type: string
          format: date-time
        created_by:
          type: string
          format: email
          nullable: true
      required:
      - cluster
      - created_at
      - generation
      - health
      - id
      - members
      - name
      - namespace
      - operation
      - organization
      - package
      - plan
      - restorable_until
      - state
      - version
    StackHealth:
      type: object
      description: 'The health of a stack: the worst status among its services, and
        which service has it.'
      properties:
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
      required:
      - reason
      - verdict
    StackMember:
      type: object
      description: One service of a stack; `state` is planned until all members pass
        preflight.
      properties:
        member:
          type: string
        title:
          type: string
        id:
          type: string
          format: uuid
        name:
          type: string
        package:
          $ref: '#/components/schemas/PackageRef'
        plan:
          type: string
        state:
          $ref: '#/components/schemas/ServiceStateEnum'
        verdict:
          $ref: '#/components/schemas/VerdictEnum'
        reason:
          type: string
        bound_to:
          type: array
          items:
            type: string
        is_application:
          type: boolean
          description: Whether it is the application that the stack installs.
        operation:
          allOf:
          - $ref: '#/components/schemas/StackOperation'
          nullable: true
        scaling:
          type: array
          items:
            $ref: '#/components/schemas/Scaling'
      required:
      - bound_to
      - id
      - is_application
      - member
      - name
      - operation
      - package
      - plan
      - reason
      - scaling
      - state
      - title
      - verdict
    StackOperation:
      type: object
      description: A summary of a member's latest operation.
      properties:
        id:
          type: string
          format: uuid
        kind:
          type: string
        state:
          $ref: '#/components/schemas/OperationStateEnum'
      required:
      - id
      - kind
      - state
    StackPage:
      type: object
      description: A page of StackOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Stack'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    StackPatchRequest:
      type: object
      description: 'A change of a stack. `values` are merge patches by member, `replicas`
        numbers by member: {"kafka": 5}.'
      properties:
        plan:
          type: string
          minLength: 1
          maxLength: 40
        sizes:
          allOf:
          - $ref: '#/components/schemas/SizesEnum'
          default: keep
          description: 'With another plan: keep the sizes in the service''s custom
            values, or use those of the plan.'
        values:
          type: object
          additionalProperties:
            type: object
            additionalProperties: {}
        replicas:
          type: object
          additionalProperties:
            type: integer
            maximum: 1000
            minimum: 0
      additionalProperties: false
    StackRef:
      type: object
      description: The stack that a service is a part of.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
      required:
      - id
      - name
    StackRequest:
      type: object
      description: 'An install of a stack. `values` are by member: {"kafka": {"persistence":
        {"size": "20Gi"}}}.'
      properties:
        stack:
          type: string
          minLength: 1
          maxLength: 141
          pattern: ^(?:[-a-zA-Z0-9_]{1,40}/)?[-a-zA-Z0-9_]{1,100}$
        version:
          type: string
          minLength: 1
          maxLength: 60
        plan:
          type: string
          maxLength: 40
        name:
          type: string
          minLength: 1
          maxLength: 63
        cluster:
          type: string
          minLength: 1
          maxLength: 63
        namespace:
          type: string
          maxLength: 63
        values:
          oneOf:
          - type: object
            additionalProperties: {}
          - type: string
            description: The text of a values file.
        without:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 20
          maxItems: 12
        managed:
          type: boolean
          description: Let the provider manage the members, as `consent` in the package's
            `management/` says.
      required:
      - cluster
      - name
      - stack
      additionalProperties: false
    StackStateEnum:
      enum:
      - present
      - uninstalled
      type: string
    StackUninstallRequest:
      type: object
      description: Whether to delete the data of all services too; if so, `confirm`
        must be the stack's name.
      properties:
        delete_data:
          type: boolean
          default: false
        delete_data_later:
          type: boolean
          description: Retain the data for 14 days, then delete it.
        confirm:
          type: string
          default: ''
          maxLength: 63
      additionalProperties: false
    StagedChange:
      type: object
      description: The last change of several copies, or its undoing.
      properties:
        operation:
          $ref: '#/components/schemas/OperationLine'
        can_continue:
          type: boolean
        can_undo:
          type: boolean
      required:
      - can_continue
      - can_undo
      - operation
    Standby:
      type: object
      description: A standby, the service that it follows or has replaced, and its
        last measurement.
      properties:
        standby:
          $ref: '#/components/schemas/StandbySide'
        primary:
          allOf:
          - $ref: '#/components/schemas/StandbySide'
          description: Its source; after the promotion, the former primary.
        state:
          allOf:
          - $ref: '#/components/schemas/StandbyStateEnum'
          readOnly: true
        lag_seconds:
          type: integer
          nullable: true
        complete_until:
          type: string
          format: date-time
          nullable: true
          description: It has every commit up to this time.
        measured_at:
          type: string
          format: date-time
          nullable: true
        problem:
          type: string
          description: Why the lag is not known.
        can_hand_over:
          type: boolean
          description: Return whether it can be promoted without the confirmation
            that its source is off.
          readOnly: true
        operation:
          allOf:
          - $ref: '#/components/schemas/OperationLine'
          nullable: true
        notes:
          type: array
          items:
            type: string
          description: Return what does not survive a promotion.
          readOnly: true
      required:
      - can_hand_over
      - complete_until
      - lag_seconds
      - measured_at
      - notes
      - operation
      - primary
      - problem
      - standby
      - state
    StandbySide:
      type: object
      description: A standby or its source.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        namespace:
          type: string
        cluster:
          type: string
      required:
      - cluster
      - id
      - name
      - namespace
    StandbyStateEnum:
      enum:
      - starting
      - following
      - behind
      - unknown
      - promoting
      - promoted
      type: string
    Standbys:
      type: object
      description: The pairs in which a service is the source or the standby.
      properties:
        is_offered:
          type: boolean
          description: Whether its package has standbys.
        refusal:
          type: string
          description: Why it cannot get a standby now; empty when it can.
        results:
          type: array
          items:
            $ref: '#/components/schemas/Standby'
      required:
      - is_offered
      - refusal
      - results
    StartImportRequest:
      type: object
      description: The source of an import. Without one, the import that was checked
        or begun starts again.
      properties:
        uri:
          type: string
          minLength: 1
          description: Of a running server, with its password.
          maxLength: 4000
        file_bytes:
          type: integer
          maximum: 1099511627776
          minimum: 1
          format: int64
          description: The size of a dump file, which is then sent in parts.
        check_only:
          type: boolean
          default: false
          description: Only check the running server.
        excluded_schemas:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 63
            pattern: ^[^\u0000-\u001f]+$
          description: Schemas of the source that are left out. Without it, an import
            that starts again keeps its list.
          maxItems: 100
      additionalProperties: false
    StartRolloutRequest:
      type: object
      description: A version to roll out, with its stages, watch time and failure
        limit.
      properties:
        package:
          type: string
          minLength: 1
          description: Its name, or `provider/name`.
          maxLength: 141
        version:
          type: string
          minLength: 1
          maxLength: 60
        stages:
          type: array
          items:
            type: integer
            maximum: 100
            minimum: 1
          description: Percentages of the services on an older version; increasing,
            and ending with 100.
          maxItems: 10
          minItems: 1
        watch_minutes:
          type: integer
          maximum: 20160
          minimum: 1
          default: 30
          description: How long each service is watched after its upgrade; also the
            minimum duration of a stage.
        max_failures:
          type: integer
          maximum: 1000
          minimum: 1
          default: 3
          description: The rollout stops at this many failures. Concurrent upgrades
            are limited to the failures remaining.
        broken_first:
          type: boolean
          default: false
          description: Failed and degraded services join the first stage, and are
            upgraded before the rest.
      required:
      - package
      - version
      additionalProperties: false
    StartRunRequest:
      type: object
      description: '`reason` is shown in the run history.'
      properties:
        reason:
          type: string
          default: ''
          maxLength: 200
        command:
          type: string
          description: Which scheduled command, if an app has several.
          maxLength: 63
      additionalProperties: false
    State822Enum:
      enum:
      - waiting
      - joined
      - cancelled
      - expired
      type: string
    StatementProvider:
      type: object
      description: A provider from which an organization has statements.
      properties:
        slug:
          type: string
        name:
          type: string
      required:
      - name
      - slug
    StatementProviderPage:
      type: object
      description: A page of StatementProviderOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/StatementProvider'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    StatementService:
      type: object
      description: A service in the part of a month that its grant covers.
      properties:
        name:
          type: string
        package:
          type: string
        plan:
          type: string
        managed_from:
          type: string
          format: date-time
        managed_until:
          type: string
          format: date-time
        availability:
          $ref: '#/components/schemas/ServiceLevel'
      required:
      - availability
      - managed_from
      - managed_until
      - name
      - package
      - plan
    Step:
      type: object
      description: One named step.
      properties:
        name:
          type: string
        title:
          type: string
        state:
          $ref: '#/components/schemas/StepStateEnum'
        started_at:
          type: string
          format: date-time
          nullable: true
        finished_at:
          type: string
          format: date-time
          nullable: true
        detail:
          type: string
        manifest:
          type: string
          default: ''
          description: What an administrator of the cluster applies for the step to
            continue.
        operation:
          type: string
          format: uuid
          nullable: true
          description: The operation that runs the step.
      required:
      - detail
      - finished_at
      - name
      - operation
      - started_at
      - state
      - title
    StepStateEnum:
      enum:
      - pending
      - running
      - done
      - failed
      - skipped
      - cancelled
      type: string
    StopReasonEnum:
      enum:
      - failures
      - person
      - withdrawn
      type: string
    StorageClass:
      type: object
      description: A storage class.
      properties:
        name:
          type: string
        is_default:
          type: boolean
        expandable:
          type: boolean
        provisioner:
          type: string
        binding:
          type: string
      required:
      - binding
      - expandable
      - is_default
      - name
      - provisioner
    Subject:
      type: object
      description: What an operation works on.
      properties:
        type:
          $ref: '#/components/schemas/SubjectTypeEnum'
        id:
          type: string
          format: uuid
          nullable: true
        name:
          type: string
      required:
      - id
      - name
      - type
    SubjectTypeEnum:
      enum:
      - service
      - cluster
      - stack
      - environment
      - volume
      - repository
      - backups
      - copies
      - standby
      - import
      - access
      - share
      - move
      - runs
      - model
      - set
      - sample
      - verify
      - storage
      - upkeep
      - none
      type: string
    SuggestedProject:
      type: object
      description: Services without a project that their bindings join. Create it
        with this name, cluster and namespace.
      properties:
        name:
          type: string
        cluster:
          $ref: '#/components/schemas/ClusterName'
        namespace:
          type: string
        services:
          type: array
          items:
            type: string
      required:
      - cluster
      - name
      - namespace
      - services
    SuggestedProjects:
      type: object
      description: The projects that an organization could have.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/SuggestedProject'
      required:
      - results
    Suggestion:
      type: object
      description: A well-known repository.
      properties:
        name:
          type: string
        title:
          type: string
        url:
          type: string
        summary:
          type: string
        charts:
          type: array
          items:
            type: string
      required:
      - charts
      - name
      - summary
      - title
      - url
    SupportMessage:
      type: object
      description: A message from either side. Authors are identified, whether they
        belong to the provider or the organization.
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
          default: ''
        is_from_provider:
          type: boolean
        text:
          type: string
      required:
      - at
      - is_from_provider
      - text
    SupportMessagePage:
      type: object
      description: A page of SupportMessageOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/SupportMessage'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    SupportMessageRequest:
      type: object
      description: A message to the other side.
      properties:
        text:
          type: string
          minLength: 1
          maxLength: 4000
      required:
      - text
      additionalProperties: false
    SupportRequest:
      type: object
      description: A support request with its newest messages and the provider's newest
        views of the service, up to 200 of each.
      properties:
        id:
          type: string
          format: uuid
        organization:
          type: string
        organization_name:
          type: string
        provider:
          type: string
        provider_name:
          type: string
        package:
          type: string
        package_title:
          type: string
        version:
          type: string
        created_at:
          type: string
          format: date-time
        expires_at:
          type: string
          format: date-time
        ended_at:
          type: string
          format: date-time
          nullable: true
        is_open:
          type: boolean
          description: Return whether the provider may look at the service.
          readOnly: true
        shows_logs:
          type: boolean
        messages:
          type: array
          items:
            $ref: '#/components/schemas/SupportMessage'
          readOnly: true
        views:
          type: array
          items:
            $ref: '#/components/schemas/SupportView'
          readOnly: true
      required:
      - created_at
      - ended_at
      - expires_at
      - id
      - is_open
      - messages
      - organization
      - organization_name
      - package
      - package_title
      - provider
      - provider_name
      - shows_logs
      - version
      - views
    SupportRequestPage:
      type: object
      description: A page of SupportRequestOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/SupportRequest'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    SupportView:
      type: object
      description: A record of the provider viewing the service.
      properties:
        at:
          type: string
          format: date-time
        by:
          type: string
          default: ''
        what:
          $ref: '#/components/schemas/SupportViewWhatEnum'
      required:
      - at
      - what
    SupportViewWhatEnum:
      enum:
      - status
      - logs
      type: string
    SuspendRequest:
      type: object
      description: Whether to suspend a service that others need.
      properties:
        force:
          type: boolean
          default: false
          description: Even if other services are bound to it.
      additionalProperties: false
    SwitchedOff:
      type: object
      description: Something that the package offers only with other values.
      properties:
        name:
          type: string
        settings:
          type: array
          items:
            type: string
          description: What switches it on, as path=value.
        is_for_bound_store:
          type: boolean
          description: It is for backups to a bound object store. The portal's backups
            do not need it.
      required:
      - name
      - settings
    Table:
      type: object
      description: A table with its indexes.
      properties:
        name:
          type: string
        size:
          type: integer
          description: Bytes.
        rows:
          type: integer
          description: As PostgreSQL estimates it.
      required:
      - name
      - rows
      - size
    Team:
      type: object
      description: A team, whose members have at least its role.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        role:
          $ref: '#/components/schemas/RoleEnum'
        members:
          type: array
          items:
            type: string
          description: Return the addresses of its members.
          readOnly: true
      required:
      - id
      - members
      - name
      - role
    TeamPage:
      type: object
      description: A page of TeamOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Team'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    TeamRequest:
      type: object
      description: A new team. `members` are addresses of members of the organization.
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 80
        role:
          $ref: '#/components/schemas/RoleEnum'
        members:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 254
          maxItems: 1000
      required:
      - name
      - role
      additionalProperties: false
    Timeline:
      type: object
      description: Timeline entries, newest first. `kept_days` is the retention of
        each kind; null means unlimited.
      properties:
        to:
          type: string
          format: date-time
        entries:
          type: array
          items:
            $ref: '#/components/schemas/TimelineEntry'
        cut:
          type: array
          items:
            $ref: '#/components/schemas/CutEnum'
        kept_days:
          type: object
          additionalProperties:
            type: integer
            nullable: true
        logs:
          allOf:
          - $ref: '#/components/schemas/LogCounts'
          nullable: true
          description: With `kind=log`.
        from:
          type: string
          format: date-time
      required:
      - cut
      - entries
      - from
      - kept_days
      - logs
      - to
    TimelineEntry:
      type: object
      description: A timeline entry. `until` is null if it is ongoing, or had not
        ended by the end of the time range.
      properties:
        id:
          type: string
        kind:
          $ref: '#/components/schemas/TimelineEntryKindEnum'
        at:
          type: string
          format: date-time
        until:
          type: string
          format: date-time
          nullable: true
        severity:
          $ref: '#/components/schemas/AlertSeverityEnum'
        verdict:
          nullable: true
          description: Health entries only.
          oneOf:
          - $ref: '#/components/schemas/VerdictEnum'
          - $ref: '#/components/schemas/NullEnum'
        title:
          type: string
          description: For an event or a restart, its reason.
        detail:
          type: string
        count:
          type: integer
          description: How often it happened.
        objects:
          type: array
          items:
            type: string
          description: The first objects involved.
        by:
          type: string
          nullable: true
          description: Who asked for an operation.
        operation:
          type: string
          format: uuid
          nullable: true
        alert:
          type: string
          format: uuid
          nullable: true
      required:
      - alert
      - at
      - by
      - count
      - detail
      - id
      - kind
      - objects
      - operation
      - severity
      - title
      - until
      - verdict
    TimelineEntryKindEnum:
      enum:
      - health
      - operation
      - alert
      - failover
      - event
      - restart
      - log
      type: string
    ToEnum:
      enum:
      - helm
      - argocd
      - flux
      - terraform
      - anywhere
      type: string
    Token:
      type: object
      description: A token's metadata, without its secret value.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        prefix:
          type: string
        created_at:
          type: string
          format: date-time
        expires_at:
          type: string
          format: date-time
          nullable: true
        last_used_at:
          type: string
          format: date-time
          nullable: true
      required:
      - created_at
      - expires_at
      - id
      - last_used_at
      - name
      - prefix
    TokenPage:
      type: object
      description: A page of TokenOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Token'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    TokenRequest:
      type: object
      description: A new token. It expires after 90 days by default; with `expires_in_days`
        null it lasts until it is deleted.
      properties:
        name:
          type: string
          minLength: 1
          default: API token
          maxLength: 80
        expires_in_days:
          type: integer
          maximum: 3650
          minimum: 1
          nullable: true
          default: 90
      additionalProperties: false
    TopicRecord:
      type: object
      description: A record, with the first 2000 bytes of its key and value. Bytes
        that are not text are escaped.
      properties:
        partition:
          type: integer
        offset:
          type: integer
        at:
          type: string
          format: date-time
          nullable: true
        key:
          type: string
          nullable: true
        value:
          type: string
          nullable: true
      required:
      - at
      - key
      - offset
      - partition
      - value
    TopicRecords:
      type: object
      description: The latest committed records, the newest first.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/TopicRecord'
        unread_partitions:
          type: array
          items:
            type: integer
          description: Ask for them one by one.
      required:
      - results
      - unread_partitions
    Totals:
      type: object
      description: The sums over the nodes that ordinary pods may use.
      properties:
        allocatable:
          $ref: '#/components/schemas/Room'
        requested:
          allOf:
          - $ref: '#/components/schemas/Room'
          nullable: true
      required:
      - allocatable
      - requested
    TrustedJob:
      type: object
      description: A CI job that publishes for the provider.
      properties:
        id:
          type: string
          format: uuid
        issuer:
          type: string
        repository_id:
          type: string
        workflow:
          type: string
        environment:
          type: string
        created_by:
          type: string
        last_used_at:
          type: string
          format: date-time
          nullable: true
      required:
      - created_by
      - environment
      - id
      - issuer
      - last_used_at
      - repository_id
      - workflow
    TrustedJobPage:
      type: object
      description: A page of TrustedJobOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/TrustedJob'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    TrustedJobRequest:
      type: object
      description: A CI job that may sign in without a stored secret.
      properties:
        issuer:
          type: string
          format: uri
          minLength: 1
          default: https://token.actions.githubusercontent.com
          maxLength: 200
        repository_id:
          type: string
          minLength: 1
          description: The number of the repository (GitHub) or project (GitLab),
            not its name.
          pattern: ^[0-9]{1,40}$
        workflow:
          type: string
          minLength: 1
          description: The file, such as .github/workflows/release.yml or .gitlab-ci.yml.
          pattern: ^[\w./-]{1,200}$
        environment:
          type: string
          default: ''
          maxLength: 100
      required:
      - repository_id
      - workflow
      additionalProperties: false
    TryBackupStorageRequest:
      type: object
      description: A storage, and where to try it from.
      properties:
        service:
          type: string
          format: uuid
        endpoint:
          type: string
          minLength: 1
          maxLength: 300
          pattern: ^https?://[A-Za-z0-9.:\[\]-]+/?$
        bucket:
          type: string
          minLength: 1
          maxLength: 63
          pattern: ^[a-z0-9][a-z0-9.-]+$
        region:
          type: string
          minLength: 1
          maxLength: 40
          pattern: ^[A-Za-z0-9-]+$
        access_key_id:
          type: string
          minLength: 1
          maxLength: 256
          pattern: ^[!-~]+$
        secret_access_key:
          type: string
          minLength: 1
          maxLength: 256
          pattern: ^[!-~]+$
        role:
          type: string
          minLength: 1
          description: 'In place of the keys: the ARN of an AWS role that pods assume
            with a token of their cluster.'
          maxLength: 600
          pattern: ^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$
        is_moved:
          type: boolean
          default: false
          description: The existing backups were copied to this bucket.
        cluster:
          type: string
          format: uuid
          description: By default that of the object store service, else the oldest
            one that answers.
      additionalProperties: false
    Unfit:
      type: object
      description: A correction that does not apply to this version's chart; users
        see the chart's own setting instead.
      properties:
        place:
          type: string
          description: Such as fields.auth.password.
        detail:
          type: string
      required:
      - detail
      - place
    UninstallRequest:
      type: object
      description: Whether to delete the data too; if so, `confirm` must be the service's
        name.
      properties:
        delete_data:
          type: boolean
          default: false
        delete_data_later:
          type: boolean
          description: Retain the data for 14 days, then delete it.
        confirm:
          type: string
          default: ''
          maxLength: 63
        force:
          type: boolean
          default: false
          description: Even if other services are bound to it.
        forget:
          type: boolean
          default: false
          description: Only remove the entry, and leave everything in the cluster.
        skip_hooks:
          type: boolean
          description: 'Run no hook of the chart: what it would save or clean up is
            not done.'
        skip_backup:
          type: boolean
          description: Delete the data without the backup that is taken first while
            backups are on.
      additionalProperties: false
    Update:
      type: object
      description: A newer version.
      properties:
        version:
          type: string
      required:
      - version
    UpdateLevelEnum:
      enum:
      - rollouts
      - patch
      - minor
      type: string
    UpdateWindow:
      type: object
      description: The hours of the week in which updates may be installed.
      properties:
        days:
          type: array
          items:
            $ref: '#/components/schemas/DaysEnum'
        from:
          type: string
        to:
          type: string
        time_zone:
          type: string
      required:
      - days
      - from
      - time_zone
      - to
    UpdateWindowRequest:
      type: object
      description: The hours of the week in which updates may be installed.
      properties:
        days:
          type: array
          items:
            $ref: '#/components/schemas/DaysEnum'
          maxItems: 7
          minItems: 1
        from:
          type: string
          minLength: 1
        to:
          type: string
          minLength: 1
        time_zone:
          type: string
          minLength: 1
          maxLength: 60
      required:
      - days
      - from
      - time_zone
      - to
      additionalProperties: false
    Updates:
      type: object
      description: How the service gets its updates.
      properties:
        automatic:
          type: boolean
        level:
          nullable: true
          oneOf:
          - $ref: '#/components/schemas/UpdateLevelEnum'
          - $ref: '#/components/schemas/NullEnum'
        window:
          allOf:
          - $ref: '#/components/schemas/UpdateWindow'
          nullable: true
        watch_minutes:
          type: integer
        backup:
          type: string
          description: What the backup before a patch or minor update does; empty
            when none is taken.
        policy:
          allOf:
          - $ref: '#/components/schemas/Policy'
          nullable: true
          description: Of the levels `patch` and `minor`, with its last and next action.
        allowed_by:
          type: string
          nullable: true
        problem:
          type: string
          description: Why automatic updates are not installed although they are allowed.
        managed:
          allOf:
          - $ref: '#/components/schemas/ManagedUpdates'
          nullable: true
        last:
          allOf:
          - $ref: '#/components/schemas/LastOffer'
          nullable: true
      required:
      - allowed_by
      - automatic
      - backup
      - last
      - level
      - managed
      - policy
      - problem
      - watch_minutes
      - window
    Upload:
      type: object
      description: A chart being imported into the catalogue. Package, version and
        channel are known after the import.
      properties:
        id:
          type: string
          format: uuid
        state:
          $ref: '#/components/schemas/OperationStateEnum'
        error:
          allOf:
          - $ref: '#/components/schemas/UploadError'
          nullable: true
        findings:
          type: array
          items:
            $ref: '#/components/schemas/ChartFinding'
          readOnly: true
        package:
          type: string
          description: Return the package's name.
          readOnly: true
        version:
          type: string
          description: Return the version.
          readOnly: true
        version_state:
          type: string
          description: Return `listed`, or `checked` or `draft` for a version on hold.
          readOnly: true
        channel:
          type: string
          description: Return the channel that was moved to this version.
          readOnly: true
      required:
      - channel
      - error
      - findings
      - id
      - package
      - state
      - version
      - version_state
    UploadError:
      type: object
      description: Why a chart was not published.
      properties:
        code:
          type: string
        title:
          type: string
        detail:
          type: string
      required:
      - code
      - detail
      - title
    UsedAmounts:
      type: object
      description: Amounts used, and their cost by currency.
      properties:
        hours:
          type: number
          format: double
          description: Hours of the plan.
        cpu_hours:
          type: number
          format: double
          description: Requested cores × hours.
        memory_gib_hours:
          type: number
          format: double
        storage_gib_hours:
          type: number
          format: double
        costs:
          type: array
          items:
            $ref: '#/components/schemas/Money'
      required:
      - costs
      - cpu_hours
      - hours
      - memory_gib_hours
      - storage_gib_hours
    UserOption:
      type: object
      description: A further permission or limit that a new user can have.
      properties:
        name:
          type: string
        title:
          type: string
        description:
          type: string
      required:
      - description
      - name
      - title
    Values:
      type: object
      description: The values of a service; secrets are masked.
      properties:
        values:
          type: object
          additionalProperties: {}
        merged_yaml:
          type: string
        cluster_values:
          type: object
          additionalProperties: {}
          description: What it has taken from its cluster; `values` override these.
        has_outdated_cluster_settings:
          type: boolean
          description: '`use_cluster_settings` would change it.'
        defaults:
          type: object
          additionalProperties: {}
        schema:
          type: object
          additionalProperties: {}
        version:
          type: string
        plan:
          type: string
        volumes:
          type: array
          items:
            $ref: '#/components/schemas/VolumeSize'
      required:
      - cluster_values
      - defaults
      - has_outdated_cluster_settings
      - merged_yaml
      - plan
      - schema
      - values
      - version
      - volumes
    VerdictCounts:
      type: object
      description: The number of services by health status; statuses without services
        are omitted.
      properties:
        healthy:
          type: integer
        progressing:
          type: integer
        degraded:
          type: integer
        failed:
          type: integer
        suspended:
          type: integer
        unknown:
          type: integer
    VerdictEnum:
      enum:
      - healthy
      - progressing
      - degraded
      - failed
      - suspended
      - unknown
      type: string
    Verification:
      type: object
      description: A provider, and whether its identity is verified.
      properties:
        slug:
          type: string
        name:
          type: string
        organization:
          type: string
        verified:
          type: boolean
      required:
      - name
      - organization
      - slug
      - verified
    VerificationPage:
      type: object
      description: A page of VerificationOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Verification'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    VerificationRequest:
      type: object
      description: Whether a provider's identity is verified.
      properties:
        verified:
          type: boolean
          default: true
      additionalProperties: false
    VerifyClusterRequest:
      type: object
      description: What to verify.
      properties:
        packages:
          type: array
          items:
            type: string
            minLength: 1
            maxLength: 200
          description: By default PostgreSQL, Valkey and a small app that is built
            on the cluster.
          maxItems: 20
        storage_class:
          type: string
          minLength: 1
          description: In place of the cluster's default.
          maxLength: 253
          pattern: ^[a-z0-9][-a-z0-9.]*$
        image_registry:
          type: string
          minLength: 1
          description: In place of the cluster's image mirror.
          maxLength: 253
          pattern: ^[\w.:/-]+$
        pypi_mirror:
          type: string
          minLength: 1
          description: In place of the cluster's PyPI mirror.
          maxLength: 300
          pattern: ^https?://[\w.:/-]+$
        maven_mirror:
          type: string
          minLength: 1
          description: The same for Maven Central.
          maxLength: 300
          pattern: ^https?://[\w.:/-]+$
        version:
          type: string
          minLength: 1
          description: Of one package; by default the newest.
          maxLength: 60
        conformance:
          type: boolean
          description: Run the conformance tests on the replicated plan of each of
            `packages`.
        lose_node:
          type: boolean
          description: In the conformance tests, a step names a node to turn off and
            later on again, and waits for that.
        publish:
          type: boolean
          description: Publish the conformance result with the version; for an owner
            of its provider.
        soak:
          type: integer
          maximum: 100
          minimum: 1
          description: Run a soak test with this many random changes instead of the
            conformance tests. With `lose_node`, also drains.
        seed:
          type: integer
          maximum: 2147483647
          minimum: 0
          description: The seed that determines the soak test's steps; by default
            random.
      additionalProperties: false
    Version:
      type: object
      description: One published version.
      properties:
        version:
          type: string
        app_version:
          type: string
        published_at:
          type: string
          format: date-time
        digest:
          type: string
        state:
          $ref: '#/components/schemas/VersionStateEnum'
        reason:
          type: string
          description: Why it was deprecated or withdrawn.
        successor:
          type: string
          description: The version or package to use in its place.
        security_notice:
          type: string
          description: What it fixes, if it is a security update.
        affected_since:
          type: string
          description: The oldest version with that flaw; empty for all older ones.
        channels:
          type: array
          items:
            type: string
          readOnly: true
      required:
      - affected_since
      - app_version
      - channels
      - digest
      - published_at
      - reason
      - security_notice
      - state
      - successor
      - version
    VersionInstalls:
      type: object
      description: The installs of a version, and their health.
      properties:
        version:
          type: string
        installs:
          type: integer
        health:
          $ref: '#/components/schemas/HealthCounts'
      required:
      - health
      - installs
      - version
    VersionStateEnum:
      enum:
      - draft
      - checked
      - listed
      - deprecated
      - withdrawn
      type: string
    VisitorOptions:
      type: object
      description: What somebody without an account can do.
      properties:
        is_open:
          type: boolean
          description: Whether people can sign up now.
        is_catalog_public:
          type: boolean
      required:
      - is_catalog_public
      - is_open
    Volume:
      type: object
      description: A retained volume, with when it was created and since when it has
        been retained.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
        cluster:
          $ref: '#/components/schemas/ClusterRef'
        namespace:
          type: string
        service:
          $ref: '#/components/schemas/FormerService'
        size:
          type: string
        storage_class:
          type: string
        made_at:
          type: string
          format: date-time
          nullable: true
        kept_since:
          type: string
          format: date-time
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
      required:
      - cluster
      - id
      - kept_since
      - made_at
      - name
      - namespace
      - operation
      - service
      - size
      - storage_class
    VolumeBackup:
      type: object
      description: The backup of one volume. After a test restore, `counted` or `problem`
        says how that ended.
      properties:
        snapshot:
          type: string
          description: Its ID in restic, or in the archive.
        volume:
          type: string
          description: Or Export, the output of hooks, or Archive.
        method:
          $ref: '#/components/schemas/MethodEnum'
        folder:
          type: string
          description: Its repository in the bucket.
        taken_at:
          type: string
          format: date-time
        bytes:
          type: integer
        drilled_at:
          type: string
          format: date-time
          nullable: true
        counted:
          type: string
        problem:
          type: string
        is_verified:
          type: boolean
          description: A server started on it and answered. Otherwise the test restore
            has only read it.
        warnings:
          type: array
          items:
            type: string
          description: What its export lacks.
        holds:
          type: object
          additionalProperties:
            type: integer
          description: The minimum that a test restore has to count, by unit.
      required:
      - bytes
      - counted
      - drilled_at
      - folder
      - problem
      - snapshot
      - taken_at
      - volume
    VolumeBackupStatus:
      type: object
      description: Whether a service's volumes are backed up.
      properties:
        state:
          $ref: '#/components/schemas/VolumeBackupStatusStateEnum'
        detail:
          type: string
          description: Why it is unsupported; when it is on, what is wrong.
        schedule:
          type: string
          description: Cron, in UTC.
        last_at:
          type: string
          format: date-time
          nullable: true
        note:
          type: string
          description: What its backups leave out.
        is_continuous:
          type: boolean
          description: Point-in-time recovery is supported. Turning backups on or
            off restarts the servers.
      required:
      - detail
      - last_at
      - schedule
      - state
    VolumeBackupStatusStateEnum:
      enum:
      - 'on'
      - 'off'
      - no_storage
      - unsupported
      type: string
    VolumeBackups:
      type: object
      description: The newest 200 backups as the storage last listed them, and the
        latest backup or test restore requested.
      properties:
        status:
          $ref: '#/components/schemas/VolumeBackupStatus'
        results:
          type: array
          items:
            $ref: '#/components/schemas/VolumeBackup'
        operation:
          allOf:
          - $ref: '#/components/schemas/Operation'
          nullable: true
        takes_hooks:
          type: boolean
          description: Hooks can be set for it.
        windows:
          type: array
          items:
            $ref: '#/components/schemas/RestoreWindow'
        is_recorded:
          type: boolean
          description: Another portal can recover its backups.
        is_simulated:
          type: boolean
          description: They go to a simulated storage.
        can_download:
          type: boolean
          description: Its data has a portable format.
      required:
      - operation
      - results
      - status
    VolumePage:
      type: object
      description: A page of VolumeOut.
      properties:
        results:
          type: array
          items:
            $ref: '#/components/schemas/Volume'
        next:
          type: string
          nullable: true
        previous:
          type: string
          nullable: true
        limit:
          type: integer
          description: The maximum number of rows per page.
      required:
      - limit
      - next
      - previous
      - results
    VolumeSize:
      type: object
      description: A value that sets the size of volumes which the service has; raising
        it expands them.
      properties:
        name:
          type: string
        path:
          type: string
        size:
          type: string
        larger:
          type: string
          description: The size that the portal suggests when one of the volumes fills
            up.
        claims:
          type: array
          items:
            type: string
        is_full:
          type: boolean
          description: A pod has stopped because one of the volumes is full.
      required:
      - claims
      - is_full
      - larger
      - name
      - path
      - size
    VolumeUse:
      type: object
      description: How full a volume is, in bytes.
      properties:
        name:
          type: string
        used:
          type: number
          format: double
          nullable: true
        capacity:
          type: number
          format: double
          nullable: true
        shares_disk:
          type: boolean
          description: The volume is a folder on a node's disk, and the figures are
            those of that disk.
      required:
      - capacity
      - name
      - used
    Watched:
      type: object
      description: A cluster's status as last checked by the watcher.
      properties:
        id:
          type: string
          format: uuid
        name:
          type: string
          description: Empty when it belongs to an organization you are not in.
        organization:
          type: string
        reachable:
          type: boolean
          nullable: true
        reason:
          type: string
          description: Why it does not answer.
        checked_at:
          type: string
          format: date-time
          nullable: true
        is_late:
          type: boolean
          description: The watcher's next check is overdue.
      required:
      - checked_at
      - id
      - is_late
      - name
      - organization
      - reachable
      - reason
    Way:
      type: object
      description: |-
        A suggested action.

        `revision` is the target of a rollback; `manifest` is a manifest for an administrator to apply to the cluster.
      properties:
        action:
          type: string
        title:
          type: string
        detail:
          type: string
        revision:
          type: integer
        manifest:
          type: string
      required:
      - action
      - detail
      - title
    WaysEnum:
      enum:
      - adopt
      - recreate_jobs
      - skip_hooks
      - skip_backup
      type: string
    WhoseEnum:
      enum:
      - yours
      - cluster
      - package
      - ours
      type: string
    WillCreate:
      type: object
      description: What connecting creates in the cluster.
      properties:
        mode:
          $ref: '#/components/schemas/ModeEnum'
        namespace:
          type: string
        service_account:
          type: string
        rules:
          type: array
          items:
            $ref: '#/components/schemas/Rule'
        manifest:
          type: string
      required:
      - manifest
      - mode
      - namespace
      - rules
      - service_account
    WorkloadRow:
      type: object
      description: The progress of one workload.
      properties:
        kind:
          type: string
        name:
          type: string
        ready:
          type: integer
        desired:
          type: integer
        state:
          type: string
        detail:
          type: string
      required:
      - desired
      - detail
      - kind
      - name
      - ready
      - state
  securitySchemes:
    basic_token:
      type: http
      scheme: basic
    cookieAuth:
      type: apiKey
      in: cookie
      name: sessionid
    publish_token:
      type: http
      scheme: bearer
    token:
      type: http
      scheme: bearer
