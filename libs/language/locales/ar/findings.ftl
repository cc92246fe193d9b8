### Findings about a car, in words that state the defect.

## What was found. The printed certificate has these in each of its languages.

finding-kind-flood = أضرار غمر بالمياه
finding-kind-fire = أضرار حريق
finding-kind-structural-damage = ضرر في الهيكل الحامل
finding-kind-total-loss = مصنفة خسارة كلية
finding-kind-false-identity = رقم الهيكل أو رقم المحرك معدل أو لا يطابق شهادة التسجيل
finding-kind-failed-inspection = لم تجتز الفحص
finding-kind-passed-by-other-body = لم تجتز الفحص لدى جهة ثم اجتازته لدى جهة أخرى
finding-kind-stolen = مبلغ عن سرقتها في الصين
finding-kind-seized = محجوزة في الصين
finding-kind-scrapped = مشطوبة أو مستحقة للشطب في الصين
finding-kind-not-checked = تعذر التحقق من الأضرار والسرقة الآن وقد تنقص ملاحظة
finding-kind-other = عيب لا يعرفه هذا الإصدار
finding-unconfirmed = { $finding } (غير مؤكد)
finding-caution = تنبيه: { $findings }.
