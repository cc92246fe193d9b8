//! gRPC reflection, with which tools such as grpcurl learn the API from a port.

use tonic_reflection::pb::{v1, v1alpha};
use tonic_reflection::server::Builder;

use crate::Channel;

/// The names of both versions of the service. Many clients still use the older one.
pub const REFLECTION_SERVICES: [&str; 2] = [
    v1::server_reflection_server::SERVICE_NAME,
    v1alpha::server_reflection_server::SERVICE_NAME,
];

/// A request holds only the name of a symbol or a file.
const MAX_REQUEST_BYTES: usize = 16 << 10;

/// Returns the routes of a reflection that lists itself and these services. Its streams have no
/// deadline. A port without reflection still works, so a failure is only logged.
pub fn build_reflection(services: &[&str]) -> Vec<(String, Channel)> {
    let builder = || {
        let builder = Builder::configure()
            .register_encoded_file_descriptor_set(tongguan_api::DESCRIPTORS)
            .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
            .register_encoded_file_descriptor_set(v1::FILE_DESCRIPTOR_SET)
            .register_encoded_file_descriptor_set(v1alpha::FILE_DESCRIPTOR_SET)
            // No method names the details of errors, but a client needs their types to show them.
            .register_encoded_file_descriptor_set(tonic_types::pb::FILE_DESCRIPTOR_SET);
        let names = services.iter().chain(&REFLECTION_SERVICES);
        names.fold(builder, |builder, name| builder.with_service_name(*name))
    };

    let (current, older) = match (builder().build_v1(), builder().build_v1alpha()) {
        (Ok(current), Ok(older)) => (current, older),
        (Err(error), _) | (_, Err(error)) => {
            tracing::error!(%error, "gRPC reflection cannot be set up");
            return Vec::new();
        }
    };

    let channels = [
        Channel::from_server(current.max_decoding_message_size(MAX_REQUEST_BYTES)),
        Channel::from_server(older.max_decoding_message_size(MAX_REQUEST_BYTES)),
    ];
    let names = REFLECTION_SERVICES.map(str::to_owned);
    names.into_iter().zip(channels).collect()
}
