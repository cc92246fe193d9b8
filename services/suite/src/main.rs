//! The binary `tongguan`.

use std::process::ExitCode;
use std::{panic, thread};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The stack size of the command's thread. Windows gives the main thread 1 MiB, which is too little to start the services.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    if let Some(code) = tongguan_scans::launch_if_requested() {
        return code;
    }

    let thread = thread::Builder::new()
        .name("command".to_owned())
        .stack_size(STACK_BYTES);
    match thread.spawn(tongguan::cli::main) {
        Ok(command) => command
            .join()
            .unwrap_or_else(|cause| panic::resume_unwind(cause)),
        Err(_) => tongguan::cli::main(),
    }
}
