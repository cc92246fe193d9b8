//! Gives third-party crates the same features in every build of the workspace's tests. It has no code.
//!
//! Cargo turns on only the features that the selected packages ask for. So `cargo test -p CRATE` would compile many dependencies a
//! second time, with fewer features than `cargo test --workspace` gave them. This crate's manifest asks for all those features, and
//! each crate with tests has it as a dev-dependency. A release is built with `-p tongguan`, without dev-dependencies, so it gets none.
