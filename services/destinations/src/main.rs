//! The program `tongguan-destinations`.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    tongguan_runtime::main::<tongguan_destinations::Config>()
}
