//! The program `tongguan-clearance`.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    // The process that confines a reader of scans is this program too.
    tongguan_scans::launch_if_requested()
        .unwrap_or_else(tongguan_runtime::main::<tongguan_clearance::Config>)
}
