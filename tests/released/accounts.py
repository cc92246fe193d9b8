"""Records the accounts of a company's own installation, and the API keys of a sandbox."""

import re

from release import ANONYMOUS, Json, Release, caller, select_fields

TENANT = "company"
COMPANY_CODE = "91440115MA8TGD003N"
COMPANY_NAME = "广州南沙海岳二手车出口有限公司"
EXPORTER = caller("exporter", COMPANY_CODE, TENANT)
ADMINISTRATOR = caller("account_admin", COMPANY_CODE, TENANT)
PASSWORD = "seven lorries wait at Khorgos"


def send_sign_in(release: Release, login: str, password: str = PASSWORD) -> Json:
    return release.send(EXPORTER, "POST", "/v1/sessions:signIn", {"login": login, "password": password}, ANONYMOUS)


def start_session(release: Release, login: str) -> str:
    return str(send_sign_in(release, login)["answer"]["secret"])


def invite_colleague(release: Release, session: str) -> str:
    return str(release.post(EXPORTER, "/v1/invitations", {"roles": ["exporter"]}, session)["secret"])


def add_colleague(release: Release, session: str, login: str) -> str:
    request = {"secret": invite_colleague(release, session), "login": login, "password": PASSWORD}
    return str(release.post(EXPORTER, "/v1/invitations:accept", request, ANONYMOUS)["account"]["account"])


def set_up_company(release: Release) -> None:
    """Stores the company, and the accounts `owner` and `clerk`."""
    (secret,) = re.findall(r"/console/set-up/([^\s?]+)", release.run_command("account", "set-up"))
    request = {
        "secret": secret,
        "company_code": COMPANY_CODE,
        "company_name": COMPANY_NAME,
        "login": "owner",
        "password": PASSWORD,
    }
    session = release.post(EXPORTER, "/v1/accounts:setUp", request, ANONYMOUS)["secret"]
    add_colleague(release, session, "clerk")

    company = {
        "code": COMPANY_CODE,
        "name": COMPANY_NAME,
        "name_en": "Pearl River Motors Co., Ltd.",
        "address": "广州市南沙区示例路1号",
        "address_en": "1 Sample Road, Nansha, Guangzhou",
        "filing_valid_until": {"year": 2026, "month": 12, "day": 20},
        "credit_state": "CREDIT_STATE_CLEAN",
        "unrectified_violations": False,
        "appraisers": 5,
    }
    release.post(EXPORTER, "/v1/company:save", {"company": company}, session)


def record_accounts(release: Release) -> None:
    """Adds a removed account and an open invitation, and records who can sign in."""
    session = start_session(release, "owner")
    account_id = add_colleague(release, session, "former-clerk")
    release.post(EXPORTER, f"/v1/accounts/{account_id}:remove", {}, session)
    invitation = {"secret": invite_colleague(release, session)}

    release.read_fields(ADMINISTRATOR, "/v1/accounts", ["accounts"])
    release.read(ADMINISTRATOR, "/v1/invitations")
    release.read(ADMINISTRATOR, "/v1/signInPolicy")

    release.record("access", release.send(EXPORTER, "POST", "/v1/invitations:lookUp", invitation, ANONYMOUS))
    for login in ("owner", "clerk"):
        release.record("access", select_fields(send_sign_in(release, login), ["account"]))
    release.record_refusal(send_sign_in(release, "former-clerk"), "WRONG_PASSWORD")
    release.record_refusal(send_sign_in(release, "clerk", "not the right password"), "WRONG_PASSWORD")


def record_api_keys(release: Release) -> None:
    """Stores a valid and a revoked key, and reads the sandbox's company with each."""
    developer = {"tenant": "sandbox-keys", "roles": ["exporter", "integrator"], "organisation": COMPANY_CODE}
    release.post(developer, "/v1/company:save", {"company": {"code": COMPANY_CODE, "name": "沙盒示例有限公司"}})

    keys = "/v1/sandbox/apiKeys"
    valid = release.write(developer, keys, {"label": "stock system", "roles": ["exporter"]})
    revoked = release.post(developer, keys, {"label": "lost laptop", "roles": ["exporter"]})
    release.post(developer, f"{keys}/{revoked['key']}:revoke", {})

    release.read(developer, keys)
    release.record("access", release.send(developer, "GET", "/v1/company", bearer=valid["secret"]))
    release.record_refusal(release.send(developer, "GET", "/v1/company", bearer=revoked["secret"]), "UNAUTHENTICATED")
