INSTALLED_APPS = ["selaras.django", "depot"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "depot.sqlite"}}
TASKS = {
    "default": {
        "BACKEND": "selaras.django.SelarasBackend",
        "QUEUES": ["default", "mail"],
        "OPTIONS": {"interceptors": ["tenants.Tenants"], "queues": {"mail": {"max_deliveries": 2}}},
    }
}
