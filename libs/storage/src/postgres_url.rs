//! Reads the URL of a PostgreSQL database with the meaning that libpq gives its parameters.
//!
//! sqlx verifies a certificate only with `verify-ca` and `verify-full`, and ignores parameters that it does not know. A URL that
//! asks for a protection must get it here, or be refused. See <https://www.postgresql.org/docs/current/libpq-ssl.html>.

use std::path::PathBuf;
use std::str::FromStr;

use sqlx_postgres::{PgConnectOptions, PgSslMode};

use crate::query_builder::STATEMENT_CACHE_CAPACITY;
use crate::{Error, Result};

/// The value of `sslrootcert` that means the authorities of the operating system.
const SYSTEM_AUTHORITIES: &str = "system";

// Each parameter with the other names that sqlx accepts for it.
const MODE: &[&str] = &["sslmode", "ssl-mode"];
const AUTHORITIES: &[&str] = &["sslrootcert", "ssl-root-cert", "ssl-ca"];
const CLIENT_CERTIFICATE: &[&str] = &["sslcert", "ssl-cert"];
const CLIENT_KEY: &[&str] = &["sslkey", "ssl-key"];
const STATEMENT_CACHE: &[&str] = &["statement-cache-capacity"];

/// What a client checks before it sends its password to a server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerVerification {
    /// The server is on this machine: a Unix socket or a loopback address.
    Local,
    /// Nothing: any server that answers is accepted.
    Nothing,
    /// An authority signed the certificate, for any name. Public authorities count too.
    Authority,
    /// An authority signed the certificate for the host's name.
    AuthorityAndName,
}

/// The decoded parameters of a URL.
struct QueryParameters(Vec<(String, String)>);

impl QueryParameters {
    fn parse(url: &str) -> Self {
        let query = url.split_once('?').map_or("", |(_, query)| query);
        let pairs = form_urlencoded::parse(query.as_bytes());
        Self(pairs.into_owned().collect())
    }

    /// Returns the last value of a parameter under any of its names.
    fn get(&self, names: &[&str]) -> Option<&str> {
        self.0
            .iter()
            .rfind(|(name, _)| names.contains(&name.as_str()))
            .map(|(_, value)| value.as_str())
    }

    /// Returns a parameter, or else libpq's variable for it, which sqlx reads too. An empty value counts as none.
    #[expect(
        clippy::disallowed_methods,
        reason = "libpq's variables are no settings of ours"
    )]
    fn get_or_variable(&self, names: &[&str], variable: &str) -> Option<String> {
        self.get(names)
            .map(str::to_owned)
            .or_else(|| std::env::var(variable).ok())
            .filter(|value| !value.is_empty())
    }
}

/// Returns the options for each host that the URL names.
pub(crate) fn parse_hosts(url: &str) -> Result<Vec<PgConnectOptions>> {
    if has_unencoded_password(url) {
        let problem = "its password must be percent-encoded: write / as %2F, ? as %3F, # as %23, @ as %40 and % as %25";
        return Err(Error::Url(problem.to_owned()));
    }

    let urls = split_by_host(url);
    urls.iter().map(|url| parse_host(url)).collect()
}

/// True if a password with `/`, `?` or `#` ends the login early. Its parts would count as host, port and database, which
/// errors name. The name of a database and a parameter such as `user=me@server` may contain `@` too.
fn has_unencoded_password(url: &str) -> bool {
    let after_scheme = url.split_once("://").map_or(url, |(_, rest)| rest);
    let Some((login, server)) = after_scheme.rsplit_once('@') else {
        return false;
    };
    let Some((authority, _)) = login.split_once(['/', '?', '#']) else {
        return false;
    };
    let Some((_, after_colon)) = authority.rsplit_once(':') else {
        return false;
    };

    let has_invalid_port = !after_colon.is_empty()
        && !after_colon.contains(['@', ']', ','])
        && after_colon.parse::<u16>().is_err();
    let is_in_parameter = login
        .split_once('?')
        .is_some_and(|(_, query)| query.contains('='));
    let has_second_server = server
        .split('?')
        .next()
        .is_some_and(|server| server.contains(['/', ':']));
    has_invalid_port || !is_in_parameter && has_second_server
}

/// Returns how the servers at this URL are verified. The first host on the network decides; without one, the result is `Local`.
pub(crate) fn server_verification(url: &str) -> Result<ServerVerification> {
    let hosts = parse_hosts(url)?;
    let remote_host = hosts.iter().find(|host| !is_local(host));

    Ok(match remote_host.map(PgConnectOptions::get_ssl_mode) {
        None => ServerVerification::Local,
        Some(PgSslMode::VerifyFull) => ServerVerification::AuthorityAndName,
        Some(PgSslMode::VerifyCa) => ServerVerification::Authority,
        Some(_) => ServerVerification::Nothing,
    })
}

/// Refuses an address on the network that leaves TLS to chance: without `sslmode`, any server that
/// answers gets the password.
pub(crate) fn ensure_tls_is_chosen(url: &str) -> Result<()> {
    let is_stated = QueryParameters::parse(url)
        .get_or_variable(MODE, "PGSSLMODE")
        .is_some();
    if is_stated || server_verification(url)? != ServerVerification::Nothing {
        return Ok(());
    }

    let problem = "its server is on the network, so it needs the parameter sslmode: add ?sslmode=verify-full, or sslmode=disable \
                   if nobody else can reach that network";
    Err(Error::Url(problem.to_owned()))
}

fn is_local(options: &PgConnectOptions) -> bool {
    let host = options.get_host();
    options.get_socket().is_some()
        || host.starts_with('/')
        || tongguan_vocabulary::is_loopback_host(host)
}

/// Parses a URL with one host.
pub(crate) fn parse_host(url: &str) -> Result<PgConnectOptions> {
    let parameters = QueryParameters::parse(url);
    refuse_unsupported_security_options(&parameters)?;

    // `hostaddr` is another name of `host`, so that we verify and report the server that we reach.
    let url = url
        .replace("?hostaddr=", "?host=")
        .replace("&hostaddr=", "&host=");

    let mut options = PgConnectOptions::from_str(&url)
        .map_err(|error| Error::Url(error.to_string()))?
        // PgBouncer refuses this start-up parameter by default. PostgreSQL 12 and later send exact numbers without it.
        .extra_float_digits(None::<i8>);
    if parameters.get(STATEMENT_CACHE).is_none() {
        options = options.statement_cache_capacity(STATEMENT_CACHE_CAPACITY);
    }

    let options = apply_sslrootcert(options, &parameters)?;
    if !matches!(options.get_ssl_mode(), PgSslMode::Disable) {
        ensure_readable("sslcert", parameters.get(CLIENT_CERTIFICATE))?;
        ensure_readable("sslkey", parameters.get(CLIENT_KEY))?;
    }
    Ok(options)
}

/// True if the URL or libpq's variables name an authority or a client certificate.
pub(crate) fn names_certificate(url: &str) -> bool {
    let parameters = QueryParameters::parse(url);
    let authorities = parameters.get_or_variable(AUTHORITIES, "PGSSLROOTCERT");
    let client_certificate = parameters.get_or_variable(CLIENT_CERTIFICATE, "PGSSLCERT");
    authorities.is_some() || client_certificate.is_some()
}

/// Returns options whose next connection reads the certificate files again. sqlx keeps what it read until a TLS option is set.
pub(crate) fn with_current_certificates(options: &PgConnectOptions) -> PgConnectOptions {
    options.clone().ssl_mode(options.get_ssl_mode())
}

/// Applies `sslrootcert` as libpq does. `system` means the system's certificate authorities and full verification. With a file,
/// `sslmode=require` also verifies the authority.
fn apply_sslrootcert(
    options: PgConnectOptions,
    parameters: &QueryParameters,
) -> Result<PgConnectOptions> {
    let authorities = parameters.get_or_variable(AUTHORITIES, "PGSSLROOTCERT");
    let authorities = authorities.as_deref();

    match (authorities, options.get_ssl_mode()) {
        (Some(SYSTEM_AUTHORITIES), mode) => {
            if parameters.get(MODE).is_some() && !matches!(mode, PgSslMode::VerifyFull) {
                let problem = "sslrootcert=system needs sslmode=verify-full, because anybody can get a certificate from these authorities";
                return Err(Error::Url(problem.to_owned()));
            }

            let options = options.ssl_mode(PgSslMode::VerifyFull);
            Ok(match openssl_probe::probe().cert_file {
                Some(file) => options.ssl_root_cert(file),
                // Only the authorities that are built into the program remain.
                None => options.ssl_root_cert_from_pem(Vec::new()),
            })
        }
        (Some(_), PgSslMode::Require | PgSslMode::VerifyCa) => {
            ensure_readable("sslrootcert", authorities)?;
            Ok(options.ssl_mode(PgSslMode::VerifyCa))
        }
        (Some(_), PgSslMode::VerifyFull) => {
            ensure_readable("sslrootcert", authorities)?;
            Ok(options)
        }
        _ => Ok(options),
    }
}

/// Checks that the certificate or key file in a URL parameter can be read. The error names the file, which sqlx's own error
/// does not.
fn ensure_readable(parameter: &'static str, value: Option<&str>) -> Result<()> {
    // sqlx takes PEM text in place of a path from the environment.
    let Some(path) = value.filter(|value| !value.trim_start().starts_with("-----BEGIN")) else {
        return Ok(());
    };

    match std::fs::read(path) {
        Ok(_) => Ok(()),
        Err(source) => Err(Error::CertificateFile {
            parameter,
            path: PathBuf::from(path),
            source,
        }),
    }
}

/// Refuses parameters that ask for a protection which sqlx would silently leave out. The error has names only, because a value
/// can be a password.
fn refuse_unsupported_security_options(parameters: &QueryParameters) -> Result<()> {
    let names: Vec<&str> = parameters
        .0
        .iter()
        .filter(|(name, value)| is_unsupported_security_option(name, value))
        .map(|(name, _)| name.as_str())
        .collect();

    if names.is_empty() {
        return Ok(());
    }
    Err(Error::Url(format!(
        "this program cannot enforce {}: remove that from the URL, and verify the server with sslmode=verify-full",
        names.join(", ")
    )))
}

/// True if this URL parameter asks for a security feature of libpq that sqlx does not have.
fn is_unsupported_security_option(name: &str, value: &str) -> bool {
    let supported = [MODE, AUTHORITIES, CLIENT_CERTIFICATE, CLIENT_KEY];
    if supported.iter().any(|names| names.contains(&name)) {
        return false;
    }

    match name {
        "channel_binding" | "gssencmode" | "sslcertmode" => value == "require",
        "require_auth" | "requirepeer" => true,
        "ssl_min_protocol_version" => value.eq_ignore_ascii_case("TLSv1.3"),
        "sslcompression" | "sslsni" | "sslnegotiation" | "ssl_max_protocol_version" => false,
        "ssl" | "requiressl" => !matches!(value, "false" | "0"),
        // Such as `sslcrl`, or a mistyped `sslMode`.
        _ => name.to_ascii_lowercase().starts_with("ssl"),
    }
}

/// Splits a URL into one URL per host. libpq accepts `one:5432,two:5433` before the path, and `?host=one,two&port=5432,5433`.
pub(crate) fn split_by_host(url: &str) -> Vec<String> {
    let urls = split_by_hosts_in_authority(url);
    urls.iter()
        .flat_map(|url| split_by_hosts_in_query(url))
        .collect()
}

/// Splits `postgres://user@one:5432,two:5433/name` into one URL per host.
fn split_by_hosts_in_authority(url: &str) -> Vec<String> {
    let authority_start = url.find("://").map_or(0, |index| index + 3);
    let hosts_end = url[authority_start..]
        .find(['/', '?'])
        .map_or(url.len(), |index| authority_start + index);
    let hosts_start = url[authority_start..hosts_end]
        .rfind('@')
        .map_or(authority_start, |index| authority_start + index + 1);

    let before_hosts = &url[..hosts_start];
    let after_hosts = &url[hosts_end..];
    url[hosts_start..hosts_end]
        .split(',')
        .map(|host| {
            // The URL parser refuses a user without a host. The parameter `host` replaces this one.
            let needs_placeholder = host.is_empty() && before_hosts.ends_with('@');
            let host = if needs_placeholder { "localhost" } else { host };
            format!("{before_hosts}{host}{after_hosts}")
        })
        .collect()
}

/// Splits a URL with `?host=one,two&port=5432,5433` into one URL per host.
fn split_by_hosts_in_query(url: &str) -> Vec<String> {
    let parameters = QueryParameters::parse(url);
    let list = |name| -> Vec<&str> {
        let values = parameters.get(&[name]).unwrap_or_default();
        values.split(',').collect()
    };
    let hosts = list("host");
    let ports = list("port");

    // One port is for all hosts. With any other number of ports, sqlx refuses the list as a port.
    let has_fitting_ports = ports.len() == 1 || ports.len() == hosts.len();
    if hosts.len() == 1 || !has_fitting_ports {
        return vec![url.to_owned()];
    }

    let base = url.split_once('?').map_or(url, |(base, _)| base);
    let others: Vec<_> = parameters
        .0
        .iter()
        .filter(|(name, _)| name != "host" && name != "port")
        .collect();
    hosts
        .iter()
        .zip(ports.iter().cycle())
        .map(|(host, port)| {
            let mut query = form_urlencoded::Serializer::new(String::new());
            for (name, value) in &others {
                query.append_pair(name, value);
            }
            query.append_pair("host", host);
            if !port.is_empty() {
                query.append_pair("port", port);
            }
            format!("{base}?{}", query.finish())
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_beyond_loopback_needs_an_explicit_sslmode() {
        for (address, is_accepted) in [
            ("db.example/cars", false),
            ("localhost,db.example/cars", false),
            ("localhost/cars?hostaddr=192.0.2.1", false),
            ("db.example/cars?sslmode=disable", true),
            ("db.example/cars?sslmode=verify-full", true),
            ("db.example/cars?sslrootcert=system", true),
            ("127.0.0.1/cars", true),
            ("localhost/cars?host=/run/postgresql", true),
        ] {
            let outcome = ensure_tls_is_chosen(&format!("postgres://me@{address}"));

            let is_refused =
                matches!(outcome, Err(Error::Url(problem)) if problem.contains("sslmode"));
            assert_eq!(is_refused, !is_accepted, "{address}");
        }
    }

    /// A file that exists wherever the tests run.
    const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");

    #[test]
    fn unencoded_password_is_refused_with_advice() {
        for password in ["a/b", "a?b=c", "a#b", "12/b", "a@b/c", "/b"] {
            let refusal = parse_hosts(&format!("postgres://me:{password}@db/cars")).unwrap_err();
            assert!(
                matches!(refusal, Error::Url(advice) if advice.contains("%2F")),
                "{password}"
            );
        }
        for url in [
            "me:a%2Fb@db/cars",
            "me:a@b@db/cars",
            "db:5432/cars?user=me@server",
            "me:a@db/cars@2026",
        ] {
            assert_eq!(
                parse_hosts(&format!("postgres://{url}")).unwrap()[0].get_host(),
                "db"
            );
        }
    }

    fn check_of(query: &str) -> Result<ServerVerification> {
        server_verification(&format!("postgres://me@db.example/name?{query}"))
    }

    #[test]
    fn hostaddr_decides_whether_the_server_is_local() {
        let remote = server_verification("postgres://me@localhost/name?hostaddr=192.0.2.1");
        assert_eq!(remote.unwrap(), ServerVerification::Nothing);
        let local = check_of("hostaddr=127.0.0.1");
        assert_eq!(local.unwrap(), ServerVerification::Local);
        let last_wins = check_of("hostaddr=127.0.0.1&host=db.example");
        assert_eq!(last_wins.unwrap(), ServerVerification::Nothing);
    }

    #[test]
    fn sslrootcert_turns_on_certificate_verification_as_in_libpq() {
        for (query, expected) in [
            ("sslmode=require".to_owned(), ServerVerification::Nothing),
            (
                "sslrootcert=system".to_owned(),
                ServerVerification::AuthorityAndName,
            ),
            (
                format!("sslmode=require&sslrootcert={FILE}"),
                ServerVerification::Authority,
            ),
            (
                "sslmode=disable&sslrootcert=absent".to_owned(),
                ServerVerification::Nothing,
            ),
        ] {
            assert_eq!(check_of(&query).unwrap(), expected, "{query}");
        }
    }

    #[test]
    fn unsupported_security_parameter_is_refused_and_named_in_the_error() {
        for (query, named) in [
            ("channel_binding=require", "channel_binding"),
            ("sslcrl=list.pem&sslMode=verify-full", "sslcrl, sslMode"),
            ("sslmode=require&sslrootcert=system", "verify-full"),
        ] {
            let refusal = check_of(query).unwrap_err();
            assert!(matches!(refusal, Error::Url(_)), "{query}");
            assert!(refusal.to_string().contains(named), "{refusal}");
        }
        check_of("channel_binding=prefer&connect_timeout=5").unwrap();
    }

    #[test]
    fn missing_sslrootcert_file_is_reported_even_if_its_name_starts_with_system() {
        let refusal = check_of("sslmode=verify-full&sslrootcert=system-ca.pem").unwrap_err();

        assert!(matches!(refusal, Error::CertificateFile { .. }));
        assert!(refusal.to_string().contains("system-ca.pem"), "{refusal}");
    }

    #[test]
    fn url_may_name_several_hosts() {
        assert_eq!(
            split_by_host("postgres://me:a,b@one:5432,two:5433/name?sslmode=require"),
            [
                "postgres://me:a,b@one:5432/name?sslmode=require",
                "postgres://me:a,b@two:5433/name?sslmode=require"
            ]
        );
        for single_host in ["postgres://host/name", "postgres://me@host", "postgres://"] {
            assert_eq!(split_by_host(single_host), [single_host]);
        }
    }

    #[test]
    fn hosts_and_ports_may_be_lists_in_the_query() {
        let hosts = parse_hosts("postgres://me@/name?host=one,two&port=5432,5433").unwrap();

        let addresses: Vec<_> = hosts
            .iter()
            .map(|host| (host.get_host(), host.get_port()))
            .collect();
        assert_eq!(addresses, [("one", 5432), ("two", 5433)]);
    }
}
