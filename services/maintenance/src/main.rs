//! The program `tongguan-maintenance`.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    tongguan_runtime::main::<tongguan_maintenance::Config>()
}
