//! Stores files in a folder or an S3-compatible bucket, named by their SHA-256 and written once.
//!
//! Both use `object_store`. Its folder writes a temporary file, syncs it and renames it. Its S3 client signs with the only
//! cryptography provider of this project.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use object_store::aws::{AmazonS3Builder, AmazonS3ConfigKey, Checksum};
use object_store::local::LocalFileSystem;
use object_store::path::Path;
use object_store::{
    Attribute, Attributes, ClientOptions, ObjectStore, ObjectStoreExt, PutOptions, PutPayload,
    RetryConfig,
};
use tongguan_vocabulary::Tenant;

use crate::{Addressing, Bucket};

/// Domains of the providers that refuse a bucket in the path: Tencent COS, Alibaba OSS, Huawei OBS and Volcengine TOS.
const HOST_STYLE_DOMAINS: [&str; 6] = [
    ".myqcloud.com",
    ".aliyuncs.com",
    ".myhuaweicloud.com",
    ".myhuaweicloud.eu",
    ".volces.com",
    ".ivolces.com",
];

/// Timeout of a request to a bucket with all its retries, without the time for a file's bytes.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
/// The slowest transfer that does not time out: about 1 Mbit/s.
const MIN_BYTES_PER_SECOND: u64 = 128 * 1024;

/// The folder or the bucket cannot be used.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
pub struct StoreError(Box<dyn std::error::Error + Send + Sync>);

/// A store of files.
#[derive(Debug, Clone)]
pub struct FileStore {
    backend: Backend,
    prefix: String,
}

#[derive(Debug, Clone)]
enum Backend {
    Folder(PathBuf),
    Bucket(Arc<dyn ObjectStore>),
}

/// Address of a bucket, and how requests are sent there.
#[derive(Debug, PartialEq, Eq)]
struct BucketAddress {
    /// `None` means Amazon's own endpoint for the region.
    endpoint: Option<String>,
    /// True if the bucket's name is part of the host, and not of the path. Not all stores that require this
    /// support additional checksums.
    by_host: bool,
}

impl BucketAddress {
    /// Chooses the endpoint of a bucket, and whether requests name the bucket in the host or in the path.
    fn for_bucket(bucket: &Bucket) -> Self {
        let region = &bucket.region;
        if bucket.endpoint.is_empty() {
            // Amazon's regions in China have their own domain.
            let is_in_china = region.starts_with("cn-");
            return Self {
                endpoint: is_in_china.then(|| format!("https://s3.{region}.amazonaws.com.cn")),
                by_host: false,
            };
        }

        let endpoint = bucket.endpoint.trim_end_matches('/');
        let by_host = match bucket.addressing {
            Addressing::Auto => requires_bucket_in_host(endpoint),
            Addressing::Host => true,
            Addressing::Path => false,
        };
        let name = &bucket.name;
        let bucket_host = format!("://{name}.");

        Self {
            // Put the bucket's name before the host, unless the configured endpoint already has it.
            endpoint: Some(if by_host && !endpoint.contains(&bucket_host) {
                endpoint.replacen("://", &bucket_host, 1)
            } else {
                endpoint.to_owned()
            }),
            by_host,
        }
    }
}

/// True if the endpoint belongs to a provider that accepts only virtual-hosted requests (`bucket.host`).
fn requires_bucket_in_host(endpoint: &str) -> bool {
    let address = endpoint
        .split_once("://")
        .map_or(endpoint, |(_, rest)| rest);
    let host = address.split([':', '/']).next().unwrap_or_default();
    HOST_STYLE_DOMAINS
        .iter()
        .any(|domain| host.ends_with(domain))
}

/// Sets the credentials, addresses and retries of a bucket's client.
fn configure_client(bucket: &Bucket) -> AmazonS3Builder {
    let client = ClientOptions::new()
        .with_allow_http(bucket.endpoint.starts_with("http://"))
        .with_connect_timeout(Duration::from_secs(5))
        // The client has one timeout for all sizes, so `FileStore` sets its own.
        .with_timeout_disabled();
    let retry = RetryConfig {
        max_retries: 3,
        retry_timeout: REQUEST_TIMEOUT,
        ..RetryConfig::default()
    };

    // Without a key, the machine's identity at Amazon signs: the role of an instance or pod, or a mounted cluster token.
    let with_credentials = if bucket.access_key_id.is_empty() {
        AmazonS3Builder::from_env()
    } else {
        AmazonS3Builder::new()
            .with_access_key_id(&bucket.access_key_id)
            .with_secret_access_key(&bucket.secret_key)
    };
    let mut builder = with_credentials
        .with_bucket_name(&bucket.name)
        .with_region(&bucket.region)
        .with_client_options(client)
        // Not every store supports the request that deletes several objects.
        .with_disable_bulk_delete(true)
        .with_retry(retry);

    let address = BucketAddress::for_bucket(bucket);
    if let Some(endpoint) = address.endpoint {
        // The client's default address for exchanging a cluster token does not exist in China.
        let sts = AmazonS3ConfigKey::StsEndpoint;
        if endpoint.ends_with(".amazonaws.com.cn") && builder.get_config_value(&sts).is_none() {
            let region = &bucket.region;
            builder = builder.with_config(sts, format!("https://sts.{region}.amazonaws.com.cn"));
        }

        builder = builder
            .with_endpoint(endpoint)
            .with_virtual_hosted_style_request(address.by_host);
    }
    if !address.by_host {
        // Have the store verify each upload by its SHA-256. Not all stores that need the bucket in the host support this.
        builder = builder.with_checksum_algorithm(Checksum::SHA256);
    }
    builder
}

fn store_error(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> StoreError {
    StoreError(error.into())
}

impl FileStore {
    /// Creates a store in the bucket, or in the folder if the bucket has no name. Creates no folder yet.
    pub fn new(bucket: &Bucket, folder: &std::path::Path) -> Result<Self, StoreError> {
        if bucket.name.is_empty() {
            return Ok(Self {
                backend: Backend::Folder(folder.to_owned()),
                prefix: String::new(),
            });
        }
        Self::in_bucket(bucket)
    }

    /// Creates a store in a bucket. Sends no request yet.
    pub fn in_bucket(bucket: &Bucket) -> Result<Self, StoreError> {
        let client = configure_client(bucket).build().map_err(store_error)?;
        Ok(Self {
            backend: Backend::Bucket(Arc::new(client)),
            prefix: bucket.prefix.clone(),
        })
    }

    /// Stores bytes durably under their hash; equal bytes are one object.
    ///
    /// Each tenant has its own folder, so that nobody can find out whether another tenant has the same photograph.
    pub async fn put(
        &self,
        tenant: &Tenant,
        sha256: &str,
        media_type: &'static str,
        bytes: Bytes,
    ) -> Result<(), StoreError> {
        let path = self.object_path(tenant, sha256);
        let size = bytes.len() as u64;
        let store = self.open_backend()?;

        match self.limit_time(0, store.head(&path)).await {
            // An object with this name and size has the same bytes; another size means an incomplete object.
            Ok(existing) if existing.size == size => return Ok(()),
            // Without permission to list the bucket, a missing object gives PermissionDenied.
            Ok(_)
            | Err(
                object_store::Error::NotFound { .. } | object_store::Error::PermissionDenied { .. },
            ) => {}
            Err(error) => return Err(store_error(error)),
        }

        let mut options = PutOptions::default();
        if matches!(self.backend, Backend::Bucket(_)) {
            options.attributes = Attributes::from_iter([(Attribute::ContentType, media_type)]);
        }
        self.limit_time(
            size,
            store.put_opts(&path, PutPayload::from(bytes), options),
        )
        .await
        .map(drop)
        .map_err(store_error)
    }

    /// Writes, reads and deletes a test object.
    pub async fn self_test(&self) -> Result<(), StoreError> {
        let path = Path::from(format!("{}/doctor", self.prefix.trim_matches('/')));
        let store = self.open_backend()?;
        let text = Bytes::from_static(b"tongguan doctor");

        let round_trip = async {
            store.put(&path, text.clone().into()).await?;
            let read_back = store.get(&path).await?.bytes().await?;
            store.delete(&path).await?;
            Ok(read_back)
        };
        let read_back = self.limit_time(0, round_trip).await.map_err(store_error)?;

        if read_back == text {
            Ok(())
        } else {
            Err(store_error(
                "the test object read back differs from the one written",
            ))
        }
    }

    /// Reads bytes by their hash.
    pub async fn get(&self, tenant: &Tenant, sha256: &str) -> Result<Bytes, StoreError> {
        let path = self.object_path(tenant, sha256);
        let store = self.open_backend()?;

        let object = self
            .limit_time(0, store.get(&path))
            .await
            .map_err(store_error)?;
        self.limit_time(object.meta.size, object.bytes())
            .await
            .map_err(store_error)
    }

    /// Deletes the bytes with this hash. A missing object is no error.
    pub async fn delete(&self, tenant: &Tenant, sha256: &str) -> Result<(), StoreError> {
        let path = self.object_path(tenant, sha256);
        let store = self.open_backend()?;

        match self.limit_time(0, store.delete(&path)).await {
            Ok(()) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(error) => Err(store_error(error)),
        }
    }

    /// Fails a request to a bucket that takes too long for `size` bytes. A folder has no timeout.
    async fn limit_time<T>(
        &self,
        size: u64,
        request: impl Future<Output = object_store::Result<T>>,
    ) -> object_store::Result<T> {
        if matches!(self.backend, Backend::Folder(_)) {
            return request.await;
        }

        let seconds = REQUEST_TIMEOUT.as_secs() + size / MIN_BYTES_PER_SECOND;
        tokio::time::timeout(Duration::from_secs(seconds), request)
            .await
            .map_err(|_| object_store::Error::Generic {
                store: "S3",
                source: format!("the request timed out after {seconds} seconds").into(),
            })?
    }

    /// The name of an object: `prefix/tenant/ab/abcd…`. The first two digits of the hash keep folders small.
    fn object_path(&self, tenant: &Tenant, sha256: &str) -> Path {
        let parts = [self.prefix.as_str(), tenant.as_str(), &sha256[..2], sha256];
        Path::from(parts.map(|part| part.trim_matches('/')).join("/"))
    }

    /// Returns the client of the bucket or the folder. Creates the folder if it is missing.
    fn open_backend(&self) -> Result<Arc<dyn ObjectStore>, StoreError> {
        match &self.backend {
            Backend::Bucket(store) => Ok(store.clone()),
            Backend::Folder(folder) => {
                std::fs::create_dir_all(folder).map_err(store_error)?;
                let store = LocalFileSystem::new_with_prefix(folder).map_err(store_error)?;
                Ok(Arc::new(store.with_fsync(true)))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use object_store::ClientConfigKey;
    use object_store::memory::InMemory;
    use object_store::throttle::{ThrottleConfig, ThrottledStore};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn large_file_may_take_longer_than_a_small_one() {
        let throttle = ThrottleConfig {
            wait_put_per_call: Duration::from_secs(40),
            // 4 MiB take 42 seconds.
            wait_get_per_byte: Duration::from_micros(10),
            ..ThrottleConfig::default()
        };
        let store = FileStore {
            backend: Backend::Bucket(Arc::new(ThrottledStore::new(InMemory::new(), throttle))),
            prefix: String::new(),
        };
        let tenant = "acme".parse().unwrap();
        let large = Bytes::from(vec![7; 4 << 20]);

        let small = store
            .put(&tenant, "aa01", "image/png", large.slice(..1_000))
            .await;
        store
            .put(&tenant, "aa02", "image/png", large.clone())
            .await
            .unwrap();

        let error = small.unwrap_err().to_string();
        assert!(error.contains("timed out after 20 seconds"), "{error}");
        assert_eq!(store.get(&tenant, "aa02").await.unwrap(), large);
        let timeout = AmazonS3ConfigKey::Client(ClientConfigKey::Timeout);
        assert_eq!(
            configure_client(&Bucket::default()).get_config_value(&timeout),
            None
        );
    }

    #[test]
    fn cluster_token_is_exchanged_in_china_only_for_amazons_buckets_there() {
        for (region, endpoint, expected) in [
            (
                "cn-north-1",
                "",
                Some("https://sts.cn-north-1.amazonaws.com.cn"),
            ),
            ("eu-west-1", "", None),
            (
                "cn-north-4",
                "https://obs.cn-north-4.myhuaweicloud.com",
                None,
            ),
        ] {
            let client = configure_client(&Bucket {
                region: region.to_owned(),
                endpoint: endpoint.to_owned(),
                access_key_id: "key".to_owned(),
                ..Bucket::default()
            });

            let sts = client.get_config_value(&AmazonS3ConfigKey::StsEndpoint);
            assert_eq!(sts.as_deref(), expected, "{region}");
        }
    }

    #[test]
    fn bucket_addressing_setting_overrides_the_providers_default() {
        for (addressing, endpoint, expected) in [
            (
                Addressing::Host,
                "https://store.example",
                "https://cars.store.example",
            ),
            (
                Addressing::Path,
                "https://proxy.aliyuncs.com",
                "https://proxy.aliyuncs.com",
            ),
        ] {
            let address = BucketAddress::for_bucket(&Bucket {
                name: "cars".to_owned(),
                endpoint: endpoint.to_owned(),
                addressing,
                ..Bucket::default()
            });

            assert_eq!(address.endpoint.as_deref(), Some(expected));
            assert_eq!(address.by_host, addressing == Addressing::Host);
        }
    }

    #[test]
    fn bucket_name_goes_into_host_or_path_as_each_provider_requires() {
        for (region, endpoint, expected, by_host) in [
            ("us-east-1", "", None, false),
            (
                "cn-north-1",
                "",
                Some("https://s3.cn-north-1.amazonaws.com.cn"),
                false,
            ),
            (
                "x",
                "https://minio.example:9000/",
                Some("https://minio.example:9000"),
                false,
            ),
            (
                "cn-north-4",
                "https://obs.cn-north-4.myhuaweicloud.com:443",
                Some("https://cars-125.obs.cn-north-4.myhuaweicloud.com:443"),
                true,
            ),
            (
                "cn-beijing",
                "https://tos-s3-cn-beijing.volces.com",
                Some("https://cars-125.tos-s3-cn-beijing.volces.com"),
                true,
            ),
            (
                "ap-shanghai",
                "https://cos.ap-shanghai.myqcloud.com",
                Some("https://cars-125.cos.ap-shanghai.myqcloud.com"),
                true,
            ),
            (
                "oss-cn-shanghai",
                "https://cars-125.oss-cn-shanghai.aliyuncs.com",
                Some("https://cars-125.oss-cn-shanghai.aliyuncs.com"),
                true,
            ),
        ] {
            let address = BucketAddress::for_bucket(&Bucket {
                name: "cars-125".to_owned(),
                region: region.to_owned(),
                endpoint: endpoint.to_owned(),
                ..Bucket::default()
            });
            assert_eq!(
                (address.endpoint.as_deref(), address.by_host),
                (expected, by_host)
            );
        }
    }
}
