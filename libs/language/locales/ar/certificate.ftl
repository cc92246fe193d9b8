### The printed certificate.

## The summary, which the paper prints in each of its languages.

certificate-text-direction = rtl
certificate-summary = تم فحص المركبة المستعملة { $vin } ({ $car }) وفق قواعد التصدير الصينية وقواعد الاستيراد في بلد الوجهة ({ $destination }): { $outcome }. آخر يوم لمغادرة الصين: { $day }. هذه ليست رخصة رسمية. امسح الرمز أولاً، ثم قارن المركبة بما يظهر على الشاشة لا بهذه الورقة.
certificate-summary-permitted = جميع القواعد مستوفاة
certificate-summary-conditional = مسموح بشروط
certificate-summary-permitted-by-override = مسموح بقرار استثنائي، ولم تسمح به القواعد وحدها
certificate-no-photograph = لا تتضمن هذه الصفحة أي صورة.

## The main facts of a decision, by their names in the rule language.

certificate-fact-vin = رقم الهيكل
certificate-fact-vehicle-first-registered = التسجيل الأول
certificate-fact-vehicle-manufactured = تاريخ الصنع
certificate-fact-vehicle-use-nature = نوع الاستعمال
certificate-fact-vehicle-steering = جهة المقود
certificate-fact-vehicle-odometer-km = عداد المسافة
certificate-fact-vehicle-emission-standard-china = معيار الانبعاثات الصيني
certificate-fact-vehicle-emission-standard-euro = معيار يورو
certificate-fact-vehicle-battery-soh-percent = حالة البطارية
certificate-fact-vehicle-damage = الأضرار
certificate-fact-registry-status = الوضع لدى الشرطة
certificate-fact-registry-encumbered = الرهن
certificate-fact-exporter-is-owner = الملكية
certificate-fact-inspection-passed = نتيجة الفحص
certificate-fact-maintenance-outcome = سجل الإصلاحات
certificate-fact-trip-arrival = تاريخ الوصول

## The warning about what rests on the exporter alone.

certificate-list-separator = {"، "}
certificate-step-licence = رخصة التصدير
certificate-warning-declared = بحسب قول المصدر فقط: { $facts }.
certificate-warning-documented = بحسب قول المصدر مع ملف محفوظ لم يطابقه أحد: { $facts }.
certificate-warning-report-on-paper = أدخل المصدر نتيجة الفحص من تقرير ورقي.
certificate-warning-own-body = لا تعرف جهة رسمية تقف وراء تقرير الفحص.
certificate-warning-records-not-looked-up = لم يتم الاطلاع على سجلات الصيانة.
certificate-warning-own-officers = اتخذ القرار موظفو المصدر نفسه.
