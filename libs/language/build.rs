//! Checks the texts in `locales`, and lists them for the compiler.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    tongguan_language_build::compile_locales()?;
    tongguan_language_build::require_translations("violation-", &["zh", "ru"])
}
