"""Saves generated papers, and takes their sealed scans back."""

from __future__ import annotations

import hashlib
import warnings
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from tongguan._retries import Retries
from tongguan.clearance.v1 import document_pb2
from tongguan.clearance.v1 import papers_pb2 as pb

if TYPE_CHECKING:
    from tongguan import Client

_CHUNK_BYTES = 256 << 10


def save_paper(
    client: Client,
    path: str | Path,
    kind: str = "",
    *,
    batch_id: str = "",
    case_ids: Sequence[str] = (),
    language: str = "",
    manufacturer: str = "",
) -> str:
    """Writes a paper of a licence batch or of chosen cases, and returns its print number.

    The ending of `path` chooses the format: .pdf, .xlsx, or .zip for all papers, which needs no `kind`. If values are
    missing, `TongguanError.violations` names all of them, and no file is written.

    It issues nothing. An invoice, a packing list or a sales contract comes as `IssuePaper` last issued it, or else as a
    marked draft. If the file lacks later changes, or is not for exactly these cars, a `UserWarning` says so.
    """
    request = pb.PrintPaperRequest(
        batch_id=batch_id,
        case_ids=case_ids,
        kind=kind,
        format=Path(path).suffix.lstrip(".").lower(),
        language=language,
        manufacturer=manufacturer,
    )
    file = client.papers.PrintPaper(request)
    Path(path).write_bytes(file.content)
    for warning in file.warnings:
        warnings.warn(warning.en, stacklevel=2)
    return file.print_number


def attach_scan(
    client: Client,
    print_number: str,
    path: str | Path,
    service_outlets: Sequence[document_pb2.ServiceOutlet] = (),
) -> pb.AttachPaperScanResponse:
    """Uploads the scan of a printed paper that its issuer has sealed, and attaches it to the paper's cases.

    `service_outlets` are those that a manufacturer wrote into its letter. The token must name the exporter.
    """
    content = Path(path).read_bytes()
    sha256 = hashlib.sha256(content).hexdigest()

    messages = [document_pb2.UploadDocumentFileRequest(sha256=sha256, size_bytes=len(content))]
    for start in range(0, len(content), _CHUNK_BYTES):
        messages.append(document_pb2.UploadDocumentFileRequest(chunk=content[start : start + _CHUNK_BYTES]))
    # The server stores the same bytes once.
    Retries(is_idempotent=True).run(lambda: client.clearance.UploadDocumentFile(iter(messages)))

    request = pb.AttachPaperScanRequest(
        print_number=print_number,
        sha256=sha256,
        sealed=True,
        service_outlets=service_outlets,
    )
    return client.papers.AttachPaperScan(request)
