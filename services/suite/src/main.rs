//! The binary `tongguan`.

use std::process::ExitCode;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    tongguan_scans::launch_if_requested()
        .unwrap_or_else(|| tongguan_runtime::cli::run_program(tongguan::cli::main))
}
