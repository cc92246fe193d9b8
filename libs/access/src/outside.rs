//! Maps the claims of other identity providers to our own names.

use std::fmt;

use serde::de::{Deserialize, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::map::Entry;
use serde_json::{Map, Value};
use tongguan_vocabulary::Tenant;

/// An issuer's names for our claims. A name can be a path into an object, such as `realm_access.roles`. An empty one means our
/// own name: `tenant`, `roles`, `org`, `person` or `region`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ClaimNames {
    /// The audience that the `aud` claim must contain; empty means [`AUDIENCE`](crate::AUDIENCE).
    pub audience: String,
    /// The claim with the tenant. If a token lacks it and the issuer has only one tenant, that tenant counts.
    pub tenant: String,
    /// The claim with the roles: a list, or a text with names separated by spaces.
    pub roles: String,
    /// The claim with the organisation's unified social credit code.
    pub organisation: String,
    /// The claim that is true for a natural person.
    pub person: String,
    /// The claim with the holder's country.
    pub region: String,
}

impl ClaimNames {
    /// Converts the claims of an outside provider's token to the names and formats of our own tokens. If the provider serves
    /// only one tenant, the token need not name it.
    pub(crate) fn normalise_claims(
        &self,
        foreign: UniqueKeysJson,
        issuer_tenants: &[Tenant],
    ) -> Value {
        let UniqueKeysJson(foreign) = foreign;
        let mappings = [
            ("tenant", &self.tenant),
            ("roles", &self.roles),
            ("org", &self.organisation),
            ("person", &self.person),
            ("region", &self.region),
        ];

        let mut claims = foreign.as_object().cloned().unwrap_or_default();
        for (name, foreign_name) in mappings {
            let foreign_name = match foreign_name.as_str() {
                "" => name,
                configured => configured,
            };
            match find_claim(&foreign, foreign_name).filter(|value| !value.is_null()) {
                Some(value) => claims.insert(name.to_owned(), value.clone()),
                None => claims.remove(name),
            };
        }

        // Providers send roles and scopes as a text, as a list, or as a list of objects with a name.
        let roles = names_in_claim(claims.get("roles"));
        claims.insert("roles".to_owned(), roles.into());
        let scope = names_in_claim(claims.get("scope")).join(" ");
        claims.insert("scope".to_owned(), scope.into());

        // The custom claims of Microsoft Entra ID can only be texts and lists of texts.
        for name in ["tenant", "org", "person", "region"] {
            if let Some(claim) = claims.get_mut(name) {
                unwrap_single_text(claim);
            }
        }
        if let Some(person) = claims.get_mut("person") {
            parse_boolean_text(person);
        }

        if claims.get("region").is_some_and(|region| region == "") {
            claims.remove("region");
        }
        if let [tenant] = issuer_tenants {
            claims
                .entry("tenant")
                .or_insert_with(|| tenant.as_str().into());
        }
        // `nbf` is optional in RFC 7519, and most issuers leave it out.
        claims.entry("nbf").or_insert_with(|| 0.into());
        claims.into()
    }
}

/// Replaces a list of one text by that text. Any other list stays, and the token is then refused: an
/// empty one must not count as a missing `org`, which would widen the reach of an officer or an administrator.
fn unwrap_single_text(claim: &mut Value) {
    if let Some([Value::String(text)]) = claim.as_array().map(Vec::as_slice)
        && !text.is_empty()
    {
        *claim = text.as_str().into();
    }
}

/// Replaces the texts "true" and "false", in any case, by their values.
fn parse_boolean_text(claim: &mut Value) {
    let text = claim.as_str().map(str::to_ascii_lowercase);
    if let Some(value) = text.and_then(|text| text.parse::<bool>().ok()) {
        *claim = value.into();
    }
}

/// The names in a claim, which is a text with spaces, a list of texts, or a list of objects with a name.
fn names_in_claim(claim: Option<&Value>) -> Vec<String> {
    match claim {
        Some(Value::String(text)) => text.split_ascii_whitespace().map(str::to_owned).collect(),
        Some(Value::Array(items)) => items
            .iter()
            .filter_map(|item| item.as_str().or_else(|| item["name"].as_str()))
            .map(str::to_owned)
            .collect(),
        _ => Vec::new(),
    }
}

/// Finds a claim by its full name, which may be a URL, or else by its dotted path.
fn find_claim<'a>(claims: &'a Value, name: &str) -> Option<&'a Value> {
    let by_parts = || {
        name.split('.')
            .try_fold(claims, |value, part| value.get(part))
    };
    claims.get(name).or_else(by_parts)
}

/// A JSON value without duplicate members. Parsing refuses them, because two parsers could each use a different one.
pub struct UniqueKeysJson(pub Value);

impl<'de> Deserialize<'de> for UniqueKeysJson {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(UniqueKeysVisitor).map(Self)
    }
}

struct UniqueKeysVisitor;

impl<'de> Visitor<'de> for UniqueKeysVisitor {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let mut list = Vec::new();
        while let Some(UniqueKeysJson(item)) = items.next_element()? {
            list.push(item);
        }
        Ok(list.into())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<Value, A::Error> {
        let mut object = Map::new();
        while let Some(name) = members.next_key::<String>()? {
            match object.entry(name) {
                Entry::Vacant(entry) => {
                    entry.insert(members.next_value::<UniqueKeysJson>()?.0);
                }
                Entry::Occupied(entry) => {
                    let name = entry.key();
                    return Err(A::Error::custom(format_args!("{name:?} is there twice")));
                }
            }
        }
        Ok(object.into())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn claims_are_mapped_by_full_name_or_dotted_path() {
        let names = ClaimNames {
            tenant: "https://example.com/tenant".to_owned(),
            roles: "realm_access.roles".to_owned(),
            ..ClaimNames::default()
        };
        let token = r#"{"https://example.com/tenant": "acme", "realm_access": {"roles": ["exporter"]}, "roles": ["operator"], "exp": 1}"#;
        let claims = names.normalise_claims(serde_json::from_str(token).unwrap(), &[]);

        assert_eq!(claims["tenant"], "acme");
        assert_eq!(
            claims["roles"],
            json!(["exporter"]),
            "the other list does not count"
        );
        assert_eq!(claims["nbf"], 0);

        let plain = r#"{"roles": "exporter auditor", "org": null}"#;
        let tenant = ["acme".parse().unwrap()];
        let claims =
            ClaimNames::default().normalise_claims(serde_json::from_str(plain).unwrap(), &tenant);
        assert_eq!(claims["roles"], json!(["exporter", "auditor"]));
        assert_eq!(
            (&claims["tenant"], claims.get("org")),
            (&json!("acme"), None)
        );

        for twice in [r#"{"a": 1, "a": 2}"#, r#"{"a": {"b": 1, "b": 1}}"#] {
            assert!(
                serde_json::from_str::<UniqueKeysJson>(twice).is_err(),
                "{twice}"
            );
        }
    }
}
