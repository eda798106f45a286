"""A view that filters by a date in a named time zone, and a test for Django's runner."""

from datetime import timedelta

from django.contrib.auth.models import User
from django.http import JsonResponse
from django.test import TestCase
from django.urls import path
from django.utils import timezone


def register(request, name):
    User.objects.get_or_create(username=name)
    recent = User.objects.filter(date_joined__date__gte=timezone.localdate() - timedelta(days=1))
    return JsonResponse([user.username for user in recent], safe=False)


urlpatterns = [path("<name>", register)]


class Registration(TestCase):
    def test_lists_the_new_user(self):
        self.assertEqual(self.client.get("/ada").json(), ["ada"])
