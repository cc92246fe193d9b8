//! The calls that may take longer than five seconds.
//!
//! The channel gives five seconds to a call that states no deadline, even where the gateway's own default is longer.

/// Deadline of a slow call, as the header `grpc-timeout` takes it.
pub(super) const SLOW_ROUTE_TIMEOUT: &str = "50S";

const SLOW_PATH_STARTS: [&str; 16] = [
    "/v1/accounts:correctCompanyCode",
    "/v1/buyerLinks:download",
    "/v1/cars",
    "/v1/certificates:verifyManifest",
    "/v1/commodityCodes",
    "/v1/contracts/",
    "/v1/documentFiles",
    "/v1/evidence",
    "/v1/issuedPapers",
    "/v1/licenceBatches",
    "/v1/lists:check",
    "/v1/paperPrints",
    "/v1/papers",
    "/v1/readinessJobs/",
    "/v1/supervision/",
    "/v1/vehicles:batch",
];
const SLOW_PATH_ENDS: [&str; 4] = ["/file", "/page", "/scans", "/report.pdf"];

/// True for the calls that work on many cars, or that carry a file.
pub(super) fn is_slow_route(path: &str) -> bool {
    let path = path.split('?').next().unwrap_or_default();
    SLOW_PATH_STARTS.iter().any(|start| path.starts_with(start))
        || SLOW_PATH_ENDS.iter().any(|end| path.ends_with(end))
}
