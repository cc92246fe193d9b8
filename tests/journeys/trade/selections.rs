//! The console's pages for many selected cars.

use crate::platform::{EXPORTER, Platform, TO_KAZAKHSTAN, sample_car};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn page_opens_for_a_selection_of_150_cars() {
    let platform = Platform::with_car(sample_car(TO_KAZAKHSTAN)).await;
    let mut selection: Vec<String> = (1..150)
        .map(|number| format!("case=00000000-0000-7000-8000-{number:012}"))
        .collect();
    selection.push(format!("case={}", platform.case_id));

    let path = format!("/console/buyer-links?{}", selection.join("&"));
    let page = platform.open_page(EXPORTER, &path).await;

    assert!(
        page.contains(&format!("value=\"{}\"", platform.case_id)),
        "{page}"
    );
    platform.stop().await;
}
