//! Every address of the console, each as a type.
//!
//! A handler takes its address as its first argument, and the router finds the path there. Links and redirects print the same
//! type, so one that leads nowhere does not compile. A path that a certificate or a buyer's link prints never changes.

mod cars;
mod typed;
mod url;

pub(crate) use cars::{cars_query, unpack_cars};
pub(crate) use typed::Address;
pub(crate) use url::{Url, safe_redirect_target};

use typed::addresses;

// Pages and files that need no session.
addresses! {
    Home = "/console";
    Liveness = "/livez";
    Readiness = "/readyz";
    File(name) = "/console/files/{name}";
    VerifyWorker = "/console/worker.js";
    InspectorWorker = "/console/yard-worker.js";
    Language = "/console/language";
    Border = "/console/border";
    Verify = "/console/verify";
    ReadCode = "/console/read";
    TrustBundle = "/console/trust/bundle";
    StatusList = "/console/trust/status";
    BuyerView(secret) = "/console/buyer/{secret}";
    BuyerFile(secret) = "/console/buyer/{secret}/file";
}

// Sessions and accounts.
addresses! {
    SignIn = "/console/sign-in";
    SignOut = "/console/sign-out";
    KeepSession = "/console/keep-session";
    SignInLink(code) = "/console/enter/{code}";
    OpenId = "/console/openid";
    OpenIdCallback = "/console/openid/back";
    SetUp(secret) = "/console/set-up/{secret}";
    Invitation(secret) = "/console/invitations/{secret}";
    Account = "/console/account";
    People = "/console/people";
}

// Checks of one car or of a list.
addresses! {
    Check = "/console/check";
    CheckCar = "/console/car";
    Market(code) = "/console/markets/{code}";
    Odometer = "/console/odometer";
    ListTemplate = "/console/template.xlsx";
    Catalogue = "/console/catalogue";
    DeleteCatalogue = "/console/catalogue/delete";
    Lists = "/console/lists";
    List(job) = "/console/lists/{job}";
    RetryList(job) = "/console/lists/{job}/retry";
    CancelList(job) = "/console/lists/{job}/cancel";
    ListWorkbook(job) = "/console/lists/{job}/answers.xlsx";
    ListPrices(job) = "/console/lists/{job}/prices";
    ExampleCosts = "/console/costs.csv";
    ListedCar(job, row) = "/console/lists/{job}/cars/{row}";
    TakeOn(job) = "/console/lists/{job}/take-on";
}

// The exporter's company, contracts and cars.
addresses! {
    Company = "/console/company";
    CompanyCode = "/console/company/code";
    CompanyClauses = "/console/company/clauses";
    NextNumbers = "/console/company/numbers";
    Contracts = "/console/contracts";
    NewContract = "/console/contracts/new";
    Contract(contract) = "/console/contracts/{contract}";
    ContractTerms(contract) = "/console/contracts/{contract}/terms";
    ContractBuyerFile(contract) = "/console/contracts/{contract}/buyer.pdf";
    ContractClauses(contract) = "/console/contracts/{contract}/clauses";
    Import = "/console/import";
    Cars = "/console/cars";
    NextSteps = "/console/next-steps";
    OpenStep = "/console/cars/open";
    NewCar = "/console/cars/new";
    CarDetails = "/console/cars/details";
    RequestInspection = "/console/cars/inspection";
    PaperReports = "/console/cars/reports";
    PaperReportFiles = "/console/cars/reports/files";
    Scans = "/console/cars/scans";
    ScanFile = "/console/cars/scans/file";
    AttachScans = "/console/cars/scans/attach";
    Letter = "/console/cars/letter";
    SubmitCars = "/console/cars/submit";
    ExpiredCars = "/console/cars/expired";
    CarWorkbook = "/console/cars/workbook";
    FileDocuments = "/console/cars/file";
    MoveCars = "/console/cars/move";
    Car(case) = "/console/cars/{case}";
    CarPrintout(case) = "/console/cars/{case}/printout";
    CarRegistration(case) = "/console/cars/{case}/vehicle";
    CarVin(case) = "/console/cars/{case}/vin";
    ConfirmDocument(case, document) = "/console/cars/{case}/documents/{document}/confirm";
    RemoveDocument(case, document) = "/console/cars/{case}/documents/{document}/remove";
}

// Cases and their supervision.
addresses! {
    Overview = "/console/overview";
    Desk = "/console/desk";
    Cases = "/console/cases";
    SubmitCase(case) = "/console/cases/{case}/submit";
    WithdrawCase(case) = "/console/cases/{case}/withdraw";
    ChangeMandate(case) = "/console/cases/{case}/mandate";
    DecideCase(case) = "/console/cases/{case}/decide";
    OverrideDecision(case) = "/console/cases/{case}/override";
    CaseDocuments(case) = "/console/cases/{case}/papers";
    CaseDocument(case, document) = "/console/cases/{case}/papers/{document}";
    ViewDocument(case, document) = "/console/cases/{case}/papers/{document}/view";
    CaseBuyerLinks(case) = "/console/cases/{case}/buyer";
}

// The work of an authority.
addresses! {
    ReturnBatch(batch) = "/console/batches/{batch}/return";
    RefuseCar(case) = "/console/cars/{case}/refuse";
    DropProposal(case) = "/console/cars/{case}/drop-proposal";
    LiftStop(case) = "/console/cars/{case}/lift-stop";
    DismissFindings(case) = "/console/cars/{case}/dismiss";
    SettleEntry(case, entry) = "/console/cars/{case}/history/{entry}/settle";
    ReopenEntry(case, entry) = "/console/cars/{case}/history/{entry}/reopen";
    CorrectRecordedExit(case) = "/console/cars/{case}/correct-exit";
    TakeBackRecordedExit(case) = "/console/cars/{case}/take-back-exit";
    RevokeCertificate(case) = "/console/cars/{case}/revoke";
    BarCar(case) = "/console/cars/{case}/bar";
    LiftBar(case, bar) = "/console/cars/{case}/bars/{bar}/lift";
    Supervision = "/console/supervision";
    MonthlyReport = "/console/supervision/report.xlsx";
    Visits = "/console/visits";
}

// Inspections.
addresses! {
    InspectorHome = "/console/yard";
    InspectionForm = "/console/yard/form";
    InspectionDraft(draft) = "/console/yard/{draft}";
    UploadPhotograph = "/console/yard/photographs";
    Photograph(sha256) = "/console/photographs/{sha256}";
    Inspection(inspection) = "/console/yard/inspections/{inspection}";
    InspectionPdf(inspection) = "/console/inspections/{inspection}/report.pdf";
    Anomaly(anomaly) = "/console/anomalies/{anomaly}";
}

// Papers and licences.
addresses! {
    CommodityCodes = "/console/commodity-codes";
    ConfirmCommodityCodes = "/console/commodity-codes/confirm";
    Papers = "/console/papers";
    PaperFile = "/console/papers/file";
    IssuedPapers = "/console/papers/issued";
    IssuePaper = "/console/papers/issue";
    VoidPaper = "/console/papers/void";
    PaperRevision(print) = "/console/papers/revisions/{print}";
    PaperValues = "/console/papers/values";
    PaperDetails = "/console/papers/details";
    PaperScans = "/console/papers/scans";
    PaperScan(print) = "/console/papers/scans/{print}";
    Batches = "/console/batches";
    NewBatches = "/console/batches/new";
    BatchPapers = "/console/batches/papers";
    SubmitBatches = "/console/batches/submit";
    Batch(batch) = "/console/batches/{batch}";
    BatchScans(batch) = "/console/batches/{batch}/scans";
    BatchScanArchive(batch) = "/console/batches/{batch}/scans.zip";
    SubmitBatch(batch) = "/console/batches/{batch}/submit";
    CancelBatch(batch) = "/console/batches/{batch}/cancel";
    RemoveFromBatch(batch) = "/console/batches/{batch}/remove";
    Licences = "/console/licences";
    AmendLicence(batch) = "/console/batches/{batch}/amendment";
    CorrectLicence(batch) = "/console/batches/{batch}/licence";
}

// Certificates, the exit and the buyer.
addresses! {
    Certificates = "/console/certificates";
    CertificateArchive = "/console/certificates.zip";
    Certificate(certificate) = "/console/certificates/{certificate}";
    CertificatePdf(certificate) = "/console/certificates/{certificate}/certificate.pdf";
    ReserveCertificate(certificate) = "/console/certificates/{certificate}/reserve";
    ConsumeCertificate(certificate) = "/console/certificates/{certificate}/consume";
    ReleaseReservation(certificate) = "/console/certificates/{certificate}/release";
    Manifest = "/console/manifest";
    Declaration = "/console/declaration";
    TakeBackArrival(certificate) = "/console/certificates/{certificate}/take-back-arrival";
    Exits = "/console/exits";
    ReportExits = "/console/exits/report";
    RecordExit = "/console/exits/record";
    CorrectExits = "/console/exits/correct";
    Deregistrations = "/console/deregistrations";
    ReportDeregistrations = "/console/deregistrations/report";
    CorrectDeregistrations = "/console/deregistrations/correct";
    BuyerLinks = "/console/buyer-links";
    CreateBuyerLinks = "/console/buyer-links/create";
    WithdrawBuyerLink(link) = "/console/buyer-links/{link}/withdraw";
}

// Pages of integrators.
addresses! {
    Integrator = "/console/integrator";
    Events = "/console/integrator/events";
    Requests = "/console/integrator/requests";
    Badge = "/console/integrator/badge";
    ApiKeys = "/console/integrator/keys";
    RevokeApiKey(key) = "/console/integrator/keys/{key}/revoke";
    Endpoints = "/console/integrator/endpoints";
    Endpoint(endpoint) = "/console/integrator/endpoints/{endpoint}";
    TestEndpoint(endpoint) = "/console/integrator/endpoints/{endpoint}/test";
    RotateEndpointSecret(endpoint) = "/console/integrator/endpoints/{endpoint}/rotate";
    DeleteEndpoint(endpoint) = "/console/integrator/endpoints/{endpoint}/delete";
    ResendDelivery(endpoint, delivery) = "/console/integrator/endpoints/{endpoint}/resend/{delivery}";
}
