//! Settings of a bucket.

use serde::{Deserialize, Serialize};

/// A bucket of an S3-compatible store.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Bucket {
    /// Name of the bucket; if empty, no bucket is used.
    pub name: String,
    /// Address of the store, such as `https://minio.example:9000`, `https://cos.ap-shanghai.myqcloud.com` or
    /// `https://oss-cn-shanghai.aliyuncs.com`. If empty, Amazon's address for the region.
    pub endpoint: String,
    /// Where a request to `endpoint` names the bucket.
    pub addressing: Addressing,
    /// Region that requests are signed for.
    pub region: String,
    /// Prefix of all object names, such as `inspection`.
    pub prefix: String,
    /// Access key id. Only at Amazon may it be empty: the identity of the machine or pod then signs.
    pub access_key_id: String,
    /// Secret key of `access_key_id`.
    pub secret_key: String,
}

/// Where a request names its bucket.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Addressing {
    /// In the host for providers that are known to require it, and else in the path.
    #[default]
    Auto,
    /// In the host: `https://bucket.store.example/object`.
    Host,
    /// In the path: `https://store.example/bucket/object`.
    Path,
}

impl Default for Bucket {
    fn default() -> Self {
        Self {
            name: String::new(),
            endpoint: String::new(),
            addressing: Addressing::Auto,
            region: "us-east-1".to_owned(),
            prefix: String::new(),
            access_key_id: String::new(),
            secret_key: String::new(),
        }
    }
}
