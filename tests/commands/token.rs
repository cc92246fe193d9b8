//! `token` prints only the token on standard output, so that scripts can read it.

use tongguan::Installation as _;
use tongguan::Settings;

use crate::process::{fresh_folder, tongguan_command};

#[test]
fn mistyped_credit_code_gets_a_warning_and_a_token() {
    let folder = fresh_folder();
    let settings = Settings::in_folder(&folder.join("data"));
    std::fs::create_dir_all(&settings.data.folder).unwrap();
    std::fs::write(
        settings.issuer_key(),
        tongguan_access::generate_key().unwrap(),
    )
    .unwrap();

    for (code, is_mistyped) in [("91654004MA8TGD002K", false), ("91654004MA8TGD020K", true)] {
        let output = tongguan_command(&folder)
            .args("token --role exporter --tenant acme --organisation".split(' '))
            .arg(code)
            .output()
            .unwrap();

        assert!(output.status.success(), "{output:?}");
        assert_eq!(String::from_utf8_lossy(&output.stdout).lines().count(), 1);
        assert_eq!(
            String::from_utf8_lossy(&output.stderr).contains(code),
            is_mistyped
        );
    }
    std::fs::remove_dir_all(folder).unwrap();
}
